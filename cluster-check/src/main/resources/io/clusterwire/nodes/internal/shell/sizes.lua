-- The memory of each key, or nil.
local sizes = {}
for i, key in ipairs(ARGV) do sizes[i] = tonumber(redis.pcall('MEMORY', 'USAGE', key)) or false end
return sizes
