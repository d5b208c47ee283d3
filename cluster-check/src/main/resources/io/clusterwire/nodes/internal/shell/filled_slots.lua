-- Returns the number of hidden keys in database ARGV[2], and then the slots that have keys. With ARGV[1] = all, it sets
-- slots to IMPORTING to find the hidden keys. No client sees that state, and no interruption leaves it. A slot that
-- cannot be set counts as filled while keys are missing. Valkey hides nothing, and can crash on SETSLOT in a script.
local filled, shown, unsure = {}, {}, {}
local hidden = tonumber(redis.call('INFO', 'keyspace'):match('db' .. ARGV[2] .. ':keys=(%d+)') or 0)
local function count(slot)
    local n = redis.call('CLUSTER', 'COUNTKEYSINSLOT', slot)
    if n > 0 then filled[#filled + 1], shown[slot], hidden = slot, true, hidden - n end
end
for slot = 0, 16383 do count(slot) end
if redis.call('INFO', 'server'):find('valkey_version:') then hidden = 0 end
if hidden > 0 and ARGV[1] == 'all' then
    local id, marks = redis.call('CLUSTER', 'MYID'), {}
    local slots = redis.call('CLUSTER', 'NODES'):match(' myself,%C* connected(%C*)')
    for slot, way in slots:gmatch('(%d+)%-([<>])') do marks[tonumber(slot)] = way end
    for first, last in slots:gmatch(' (%d+)%-?(%d*)') do
        for slot = tonumber(first), tonumber(last) or tonumber(first) do shown[slot] = true end
    end
    for slot = 0, 16383 do
        if hidden > 0 and not shown[slot] and marks[slot] ~= '<' then
            if marks[slot] or redis.pcall('CLUSTER', 'SETSLOT', slot, 'IMPORTING', id).err then
                unsure[#unsure + 1] = slot
            else
                count(slot)
                redis.call('CLUSTER', 'SETSLOT', slot, 'STABLE')
            end
        end
    end
    if hidden > 0 then filled[#filled + 1], hidden = table.concat(unsure, ','), 0 end
end
return hidden .. ',' .. table.concat(filled, ',')
