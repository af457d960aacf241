-- Limits store.lua on a full server, which gets only tombstones and copies of what other replicas have. Follows record.lua and reserve.lua.
local storeAnyway = store
local function store(key, new, last)
  local held = redis.call('GETRANGE', key, 0, 16)
  local grows = #held < 17 or isNewer(new, held) and not holdsBytes(key, #new)
  local refusal = grows and lackOfRoom(#new == 17 and WHOLE_RESERVE or HALF_RESERVE)
  if refusal then return refusal end
  return storeAnyway(key, new, last)
end
