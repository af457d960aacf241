-- Gives a store a newer ring, or only its epoch as a fence. Returns the marker that the server has now.
-- KEYS: those of the marker. ARGV: UUID of the store (16 bytes), epoch (8 bytes), ring or empty to keep it.
local function isHigher(epoch, other)
  local a1, a2 = struct.unpack('>I4I4', epoch)
  local b1, b2 = struct.unpack('>I4I4', other)
  return a1 > b1 or a1 == b1 and a2 > b2
end
local id, ring = redis.call('GET', KEYS[1]) or '', redis.call('GET', KEYS[2])
if string.sub(id, 9) == ARGV[1] then
  -- The epoch of a ring follows its format and flags.
  local isAwaited = ring and string.sub(id, 1, 8) == ARGV[2] and isHigher(id, string.sub(ring, 3, 10))
  if isAwaited or isHigher(ARGV[2], id) then
    if ARGV[3] ~= '' then redis.call('SET', KEYS[2], ARGV[3]) end
    redis.call('SET', KEYS[1], ARGV[2] .. ARGV[1])
  end
end
