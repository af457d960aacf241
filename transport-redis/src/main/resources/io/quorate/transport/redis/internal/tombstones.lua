-- Stores the tombstones of a sweep. A full server takes none for keys that it lacks, where they would free nothing.
-- Returns 0, or {id} if this is not the store that the sender means.
-- KEYS: those of the marker. ARGV: identity; for each tombstone, length and bytes of its name, and its version.
local id = redis.call('GET', KEYS[1])
if id ~= ARGV[1] then return {id or ''} end
local isFull, at, name, version = lackOfRoom(NO_RESERVE), 1, nil, nil
while at <= #ARGV[2] do
  name, version, at = decode('>I4c0c16', ARGV[2], at)
  if not isFull or holdsBytes(name, 1) then
    local held = store(name, version .. '\17', '16')
    if type(held) == 'table' then return held end
  end
end
return 0
