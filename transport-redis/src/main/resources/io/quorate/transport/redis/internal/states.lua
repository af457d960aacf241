-- Reads the beginnings of a page of states, without tombstones. Returns the next cursor and, for each state, lengths and bytes of its key and of
-- the start of its value, and its version. Returns {id} if this is not the store that the sender means.
-- KEYS: those of the marker. ARGV: identity, cursor, pattern of the keys, number of bytes to read of a value.
local id = redis.call('GET', KEYS[1])
if id ~= ARGV[1] then return {id or ''} end
local page = redis.call('SCAN', ARGV[2], 'MATCH', ARGV[3], 'COUNT', 1000, 'TYPE', 'string')
local states = {}
for _, key in ipairs(page[2]) do
  local header = redis.call('GETRANGE', key, 0, 17)
  local flags = #header == 18 and string.byte(header, 17)
  if flags == 16 or flags == 18 then
    local at = flags == 16 and 17 or 18 + 16 * string.byte(header, 18)
    local start = redis.call('GETRANGE', key, at, at + ARGV[4] - 1)
    states[#states + 1] = struct.pack('>I4c0I4c0', #key, key, #start, start) .. string.sub(header, 1, 16)
  end
end
return {page[1], table.concat(states)}
