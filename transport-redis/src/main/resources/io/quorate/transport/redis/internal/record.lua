-- What store.lua, burst.lua and atomic.lua share. One of them follows.
local decode, byte, sub = struct.unpack, string.byte, string.sub
-- As numbers: Lua compares texts by the server's locale. 32 bits at a time are exact in its floating point.
local function isNewer(new, held)
  local a1, a2 = decode('>I4I4', new)
  local b1, b2 = decode('>I4I4', held)
  if a1 == b1 and a2 == b2 then
    a1, a2 = decode('>I4I4', new, 9)
    b1, b2 = decode('>I4I4', held, 9)
  end
  return a1 > b1 or a1 == b1 and a2 > b2
end
-- The common case: the key holds an older value or tombstone, and no purged versions.
local function simplyReplaces(new, held)
  local flags = byte(held, 17)
  return (flags == 16 or flags == 17) and isNewer(new, held)
end
-- Stores a record unless the key holds a newer version. Returns what it held, up to the index `last`, and whether the version was purged earlier.
-- Fails only with the key unchanged: a server that is full or cannot write refuses a script's first write, never a later one.
local function store(key, new, last)
  if #new <= 1024 then
    -- The common case in one command. Anything else is put back, and decided below. Records have no expiry that this could lose.
    local held = redis.call('SET', key, new, 'GET')
    if not held then return '' end
    if simplyReplaces(new, held) then return last == '-1' and held or sub(held, 1, 17) end
    redis.call('SET', key, held)
  end
  local held = redis.call('GETRANGE', key, 0, last)
  if #held > 0 then
    local flags = byte(held, 17)
    if not flags or flags < 16 or flags > 31 then return redis.error_reply('WRONGTYPE the key holds no record of Quorate') end
    if flags % 8 < 4 and not isNewer(new, held) then return held end
    if flags % 4 > 1 then
      local count = byte(redis.call('GETRANGE', key, 17, 17))
      local purged = redis.call('GETRANGE', key, 18, 17 + 16 * count)
      for at = 1, #purged, 16 do
        if sub(purged, at, at + 15) == sub(new, 1, 16) then return held, true end
      end
      new = sub(new, 1, 16) .. string.char(byte(new, 17) + 2, count) .. purged .. sub(new, 18)
    end
  end
  redis.call('SET', key, new)
  return held
end
