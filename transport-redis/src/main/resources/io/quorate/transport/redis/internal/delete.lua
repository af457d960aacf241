-- Deletes records, unless they are newer by now. Returns how many, -1 if the user may not, or {id} if this is not the store that the sender means.
-- KEYS: those of the marker. ARGV: identity, highest timestamp, length and bytes of each name.
local id = redis.call('GET', KEYS[1])
if id ~= ARGV[1] then return {id or ''} end
local count, at, name = 0, 1, nil
while at <= #ARGV[3] do
  name, at = decode('>I4c0', ARGV[3], at)
  local header = redis.call('GETRANGE', name, 0, 16)
  if #header == 17 and not isAbove(header, ARGV[2]) then
    local result = redis.pcall('DEL', name)
    if result ~= 1 then return (string.find(result.err, "can't run") or string.find(result.err, 'permission')) and -1 or result end
    count = count + 1
  end
end
return count
