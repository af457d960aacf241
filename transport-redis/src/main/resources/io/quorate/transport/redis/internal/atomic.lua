-- Serves a request for an atomic key. A script is one step, so no other request comes between its two records.
-- Returns the identity, the vote, the state, the promise, the time in milliseconds and the floor. Of a record that it was given, it returns only the header
-- that the key has afterwards. Returns {id} if this is not the store that the sender means, and {id, vote} if it has no vote on atomic keys.
-- KEYS: the identity's key, the vote's, the state's, the promise's, the ledger's. ARGV: identity, number of the key to store or 0, record.
-- A conditional prepare has the number 1 (if absent) or 2 (if present). If it promises, its reply has one more element.
-- Script.load gives it no ledger.
if #KEYS < 5 then return {''} end
local ledger = readLedger()
local id = identity(ledger, true)
if id ~= ARGV[1] then return {id} end
local vote = redis.call('GET', KEYS[2]) or ''
if vote ~= sub(id, 9) .. 'v' then return {id, vote} end

-- All that may fail comes before the store, so that an error means that nothing was stored.
local time = redis.call('TIME')
local reply, own, new = {id, vote, '', '', time[1] * 1000 + math.floor(time[2] / 1000), ledger.floor}, tonumber(ARGV[2]), ARGV[3]
for i = 3, 4 do
  if i ~= own then
    reply[i] = redis.call('GET', KEYS[i]) or ''
    local flags = byte(reply[i], 17) or 0
    if reply[i] ~= '' and (flags < 16 or flags > 31) then return redis.error_reply('WRONGTYPE the key holds no record of Quorate') end
  end
end
if own == 0 then return reply end
local isConditional = own < 3
if isConditional then
  -- A record with a value, the format of its Envelope, and whether that has a value. Its expiry lies between these two.
  local state = reply[3]
  local hasValue = sub(state, 17, 18) == '\16\1' and byte(state, 27) == 1
  local holds = hasValue
  if own == 1 then holds = not hasValue or decode('>I4', state, 19) * 4294967296 + decode('>I4', state, 23) <= reply[5] end
  -- A ballot that cannot win would only disturb.
  if not holds or not isAbove(new, ledger.floor) or state ~= '' and not isAbove(new, sub(state, 1, 8)) then return reply end
  own = 4
end
if not isAbove(new, ledger.floor) then
  -- The floor stands in for all promises that were deleted, so it is told as one.
  reply[3], reply[4] = '', ledger.floor .. string.rep('\255', 8) .. '\17'
  return reply
end

local before = own == 3 and redis.call('GETRANGE', KEYS[3], 0, 18)
local held, isPurged = store(KEYS[own], new, '16')
if type(held) == 'table' then return held end
local isStored = not isPurged and (held == '' or byte(held, 17) % 8 > 3 or isNewer(new, held))
reply[own] = isStored and sub(new, 1, 17) or held
if isConditional and sub(reply[4], 1, 17) == new then reply[7] = 1 end

-- 1 for a key that will need a sweep: it has a record, but no value that lasts for ever (flags, format, and the start of AtomicStates.NEVER).
local function pending(state, promise)
  return (state ~= '' or promise ~= '') and sub(state, 17, 19) ~= '\16\1\127' and 1 or 0
end
local change = own == 3 and pending(new, reply[4]) - pending(before, reply[4]) or pending(reply[3], new) - pending(reply[3], held)
if isStored and change ~= 0 then
  ledger.pending = math.max(0, ledger.pending + change)
  writeLedger(ledger, redis.pcall)
end
return reply
