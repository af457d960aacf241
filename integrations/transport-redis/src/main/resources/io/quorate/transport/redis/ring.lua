-- Gives a store a newer ring. Returns the marker that the server has now.
-- KEYS: those of the marker. ARGV: UUID of the store (16 bytes), epoch (8 bytes), ring.
local id = redis.call('GET', KEYS[1]) or ''
if string.sub(id, 9) == ARGV[1] then
  local a1, a2 = struct.unpack('>I4I4', ARGV[2])
  local b1, b2 = struct.unpack('>I4I4', id)
  if a1 > b1 or a1 == b1 and a2 > b2 then
    redis.call('SET', KEYS[2], ARGV[3])
    redis.call('SET', KEYS[1], ARGV[2] .. ARGV[1])
  end
end
