-- Lists the old records on a page, except those that only remember purged versions. Returns the next cursor and, for each, length and bytes of its
-- name, and its timestamp. Returns {id} if this is not the store that the sender means.
-- KEYS: those of the marker. ARGV: identity, cursor, pattern of the keys, highest timestamp.
local id = redis.call('GET', KEYS[1])
if id ~= ARGV[1] then return {id or ''} end
local page, old = redis.call('SCAN', ARGV[2], 'MATCH', ARGV[3], 'COUNT', 1000, 'TYPE', 'string'), {}
for _, name in ipairs(page[2]) do
  local header = redis.call('GETRANGE', name, 0, 16)
  local flags = byte(header, 17) or 0
  if flags >= 16 and flags <= 18 and not isAbove(header, ARGV[4]) then old[#old + 1] = struct.pack('>I4c0c8', #name, name, header) end
end
return {page[1], table.concat(old)}
