-- For the next keys of a SCAN, the cursor and then lines with the slot, the size and a RESTORE command.
local function quoted(text)
    local quote = string.char(34)
    return quote .. text:gsub('[^%w]', function(c) return string.format('%cx%02x', 92, c:byte()) end) .. quote
end
local found = redis.call('SCAN', ARGV[1], 'COUNT', 100)
local lines = {'cursor ' .. found[1]}
for _, key in ipairs(found[2]) do
    local dump, ttl = redis.call('DUMP', key), redis.call('PTTL', key)
    if dump and ttl ~= 0 and ttl ~= -2 then
        lines[#lines + 1] = string.format('%d %d RESTORE ', redis.call('CLUSTER', 'KEYSLOT', key), redis.call('MEMORY', 'USAGE', key))
            .. quoted(key) .. string.format(' %.0f ', math.max(ttl, 0)) .. quoted(dump)
    end
end
return lines
