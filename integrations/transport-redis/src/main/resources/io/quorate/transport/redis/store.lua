-- Stores a record unless the server holds a newer version. Returns what it held, or {id} if this is not the store that the sender means.
-- KEYS: the record's key, the identity's key. ARGV: identity, record, index of the last byte to return.
local id = redis.call('GET', KEYS[2])
if id ~= ARGV[1] then return {id or ''} end
local new = ARGV[2]
-- As numbers: Lua compares texts by the server's locale. 32 bits at a time are exact in its floating point.
local function isNewer(held)
  local a1, a2, a3, a4 = struct.unpack('>I4I4I4I4', new)
  local b1, b2, b3, b4 = struct.unpack('>I4I4I4I4', held)
  return a1 > b1 or a1 == b1 and (a2 > b2 or a2 == b2 and (a3 > b3 or a3 == b3 and a4 > b4))
end
if #new <= 1024 then
  -- The common case in one command: nothing was there, or an older value or tombstone. Anything else is put back, and decided below.
  -- Records have no expiry that this could lose.
  local held = redis.call('SET', KEYS[1], new, 'GET')
  if not held then return '' end
  local flags = string.byte(held, 17)
  if (flags == 16 or flags == 17) and isNewer(held) then
    return ARGV[3] == '-1' and held or string.sub(held, 1, 17)
  end
  redis.call('SET', KEYS[1], held)
end
local held = redis.call('GETRANGE', KEYS[1], 0, ARGV[3])
if #held > 0 then
  local flags = string.byte(held, 17)
  if not flags or flags < 16 or flags > 31 then return redis.error_reply('WRONGTYPE the key holds no record of Quorate') end
  if flags % 8 < 4 and not isNewer(held) then return held end
  if flags % 4 > 1 then
    local count = string.byte(redis.call('GETRANGE', KEYS[1], 17, 17))
    local purged = redis.call('GETRANGE', KEYS[1], 18, 17 + 16 * count)
    for at = 1, #purged, 16 do
      if string.sub(purged, at, at + 15) == string.sub(new, 1, 16) then return {id, held} end
    end
    new = string.sub(new, 1, 16) .. string.char(string.byte(new, 17) + 2, count) .. purged .. string.sub(new, 18)
  end
end
redis.call('SET', KEYS[1], new)
return held
