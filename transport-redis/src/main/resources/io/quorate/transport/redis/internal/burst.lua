-- Stores several records, with the same outcomes as store.lua for one after the other.
-- Returns the identity, then for each record its error or what the key held, with 128 added to the flags if the version was purged earlier.
-- Returns {id} if this is not the store that the sender means.
-- KEYS: the identity's key, the records' keys. ARGV: identity, index of the last byte to return, the records.
local keys, argv, last = KEYS, ARGV, ARGV[2]
-- One MGET and one MSET cost less than a SET for each key. But the user may lack the right to MSET, and servers before 7.0 cannot be asked.
local isKnown, isAllowed = pcall(rawget(redis, 'acl_check_cmd'), 'MSET', keys[2], '')
local held = isKnown and isAllowed and redis.call('MGET', unpack(keys)) or {redis.call('GET', keys[1])}
if held[1] ~= argv[1] then return {held[1] or ''} end
-- From here on no command's error may end the script, or the sender could not tell which records were stored.

-- MSET takes only the first record of a key, and only in the common case. So each key gets its records in their order.
-- It takes no key that MGET did not find: that may hold a list of somebody else.
local seen, simple, count = {}, {}, 0
for i = 2, #held do
  local key, new = keys[i], argv[i + 1]
  if held[i] and not seen[key] and simplyReplaces(new, held[i]) then
    simple[count + 1], simple[count + 2], count = key, new, count + 2
  else
    held[i] = false
  end
  seen[key] = true
end
-- MSET stores all or nothing. If nothing, each record finds its own outcome below.
local isSet = count > 0 and pcall(redis.call, 'MSET', unpack(simple))

for i = 2, #keys do
  if not (isSet and held[i]) then
    local ok, result, isPurged = pcall(store, keys[i], argv[i + 1], last)
    if not ok then
      result = type(result) == 'table' and result or {err = result}
    elseif isPurged then
      result = sub(result, 1, 16) .. string.char(byte(result, 17) + 128) .. sub(result, 18)
    end
    held[i] = result
  elseif last ~= '-1' then
    held[i] = sub(held[i], 1, 17)
  end
end
return held
