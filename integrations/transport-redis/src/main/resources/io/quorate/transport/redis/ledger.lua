-- Reads and writes the ledger, in the form that Ledger describes. KEYS: the identity's key first, the ledger's last.
local function readLedger()
  local l = {}
  l.floor, l.marks, l.pending, l.left, l.sweptAt, l.evicted, l.commands =
    struct.unpack('>c8I8I8I8I8I8I8', (redis.call('GET', KEYS[#KEYS]) or '') .. string.rep('\0', 56))
  return l
end
local function writeLedger(l, call)
  (call or redis.call)('SET', KEYS[#KEYS], struct.pack('>c8I8I8I8I8I8I8', l.floor, l.marks, l.pending, l.left, l.sweptAt, l.evicted, l.commands))
end
-- The server's counts of evicted keys and of commands; nothing if it hides them.
local function evictions()
  local isTold, stats = pcall(redis.call, 'INFO', 'stats')
  local at = isTold and string.find(stats, '\nevicted_keys:', 1, true)
  if at then return tonumber(string.match(stats, '%d+', at)), tonumber(string.match(stats, 'total_commands_processed:(%d+)') or 0) end
end
-- The store's identity, which is revoked first if the server has evicted keys since the store was made.
local function identity(l)
  local id, evicted, commands = redis.call('GET', KEYS[1]) or '', evictions()
  if #id ~= 24 or not evicted then return id end
  if evicted == 0 and l.evicted > 0 then
    -- A restart or CONFIG RESETSTAT.
    l.evicted, l.commands = 0, 0
    writeLedger(l, redis.pcall)
  elseif evicted > 0 and (evicted ~= l.evicted or commands < l.commands) then
    -- As StoreId.revoked(EVICTED).
    local life = string.byte(id, 16)
    local revoked = string.sub(id, 1, 15) .. struct.pack('>BI8', life - life % 4 + 1, 5)
    if id ~= revoked and not pcall(redis.call, 'SET', KEYS[1], revoked) then
      -- A full server takes a delete, and then any write of the same script. If the user may not delete, the count tells again next time.
      pcall(redis.call, 'DEL', KEYS[1])
      pcall(redis.call, 'SET', KEYS[1], revoked)
    end
    return revoked
  end
  return id
end
