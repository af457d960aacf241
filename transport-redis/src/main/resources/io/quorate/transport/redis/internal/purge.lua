-- Forgets a version, and remembers never to take it again. Returns the header of what the server holds now, or {id} if this is not the store that the sender means.
-- KEYS: the record's key, the identity's key. ARGV: identity, version.
local id = redis.call('GET', KEYS[2])
if id ~= ARGV[1] then return {id or ''} end
local record, version = redis.call('GET', KEYS[1]) or '', ARGV[2]
local none = string.rep('\0', 16)
local held, flags, purged, value = none, 20, '', ''
if #record > 0 then
  flags = string.byte(record, 17)
  if not flags or flags < 16 or flags > 31 then return redis.error_reply('WRONGTYPE the key holds no record of Quorate') end
  held = string.sub(record, 1, 16)
  local at = 18
  if flags % 4 > 1 then
    at = 19 + 16 * string.byte(record, 18)
    purged = string.sub(record, 19, at - 1)
  end
  value = string.sub(record, at)
end
local known = false
for at = 1, #purged, 16 do known = known or string.sub(purged, at, at + 15) == version end
if not known then
  if #purged == 16 * 255 then return redis.error_reply('OOM 255 versions of this key have been purged already') end
  purged = purged .. version
end
if held == version and flags % 8 < 4 then held, flags, value = none, 20, '' end
if flags % 4 < 2 then flags = flags + 2 end
redis.call('SET', KEYS[1], held .. string.char(flags, #purged / 16) .. purged .. value)
return held .. string.char(flags)
