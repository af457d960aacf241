-- Reads a page of records. Returns the next cursor and, for each record, lengths and bytes of key and record. A record that the page has no room for
-- has the length -1. Returns {id} if this is not the store that the sender means.
-- KEYS: those of the marker. ARGV: identity, cursor, pattern of the keys.
local id = redis.call('GET', KEYS[1])
if id ~= ARGV[1] then return {id or ''} end
local page = redis.call('SCAN', ARGV[2], 'MATCH', ARGV[3], 'COUNT', 250, 'TYPE', 'string')
local records, size = {}, 0
for _, key in ipairs(page[2]) do
  local length = redis.call('STRLEN', key)
  if size + length > 1048576 then
    records[#records + 1] = struct.pack('>I4i4c0', #key, -1, key)
  else
    size = size + length
    records[#records + 1] = struct.pack('>I4i4c0', #key, length, key) .. redis.call('GET', key)
  end
end
return {page[1], table.concat(records)}
