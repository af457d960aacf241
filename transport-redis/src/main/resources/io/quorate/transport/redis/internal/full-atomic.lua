-- Limits atomic.lua on a full server: it takes no new key and no longer value. Follows record.lua and reserve.lua.
-- Where the record of a state has these parts of its Envelope.
local HAS_VALUE, VALUE_TIMESTAMP, ATTEMPT_COUNT = 27, 28, 60
local function valueOffset(state) return ATTEMPT_COUNT + 16 * (byte(state, ATTEMPT_COUNT) or 0) end

-- The part of the reserve that a record may use; nothing if it needs no room.
local function reserveFor(key, new)
  local state = redis.call('GETRANGE', KEYS[3], 0, ATTEMPT_COUNT - 1)
  if byte(new, HAS_VALUE) ~= 1 then
    if state ~= '' or holdsBytes(KEYS[4], 1) then return nil end
    return key == KEYS[4] and NO_RESERVE or WHOLE_RESERVE
  end
  -- The list of attempts does not count: it is bounded, and the renewal of a lease may add to it.
  if byte(state, HAS_VALUE) == 1 and holdsBytes(key, valueOffset(state) + #new - valueOffset(new)) then return nil end
  -- A value of an earlier ballot is one that another replica has, and that a get writes back.
  return sub(new, VALUE_TIMESTAMP, VALUE_TIMESTAMP + 7) == sub(new, 1, 8) and NO_RESERVE or HALF_RESERVE
end

local storeAnyway = store
local function store(key, new, last)
  local reserve = reserveFor(key, new)
  local refusal = reserve and lackOfRoom(reserve)
  if refusal then return refusal end
  return storeAnyway(key, new, last)
end
