-- The number of keys in slots that a primary neither owns nor imports. INFO also counts the keys that Redis hides.
local flags, slots = redis.call('CLUSTER', 'NODES'):match(' myself,(%S*)%C* connected(%C*)')
if flags:find('slave') then return 'stranded_keys:0' end -- A failover has just made it a replica.
local own, stranded = {}, 0
for slot in slots:gmatch('(%d+)%-<') do own[tonumber(slot)] = true end
for first, last in slots:gmatch(' (%d+)%-?(%d*)') do
    for slot = tonumber(first), tonumber(last) or tonumber(first) do own[slot] = true end
end
for database, keys in redis.call('INFO', 'keyspace'):gmatch('db(%d+):keys=(%d+)') do
    redis.call('SELECT', database)
    stranded = stranded + keys
    for slot in pairs(own) do stranded = stranded - redis.call('CLUSTER', 'COUNTKEYSINSLOT', slot) end
end
local info = stranded > 0 and redis.call('CLUSTER', 'INFO') or ''
if info:find('migration_active_tasks:[1-9]') or info:find('active_trim_running:1') then return 'an atomic migration is running' end
return string.format('stranded_keys:%.0f', stranded)
