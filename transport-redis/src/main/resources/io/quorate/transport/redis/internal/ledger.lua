-- Reads and writes the ledger, in the form that Ledger describes. KEYS: the identity's key first, the ledger's last.
local LEDGER = '>c8I8I8I8I8I8I8I8I8c1'
local function readLedger()
  local l = {}
  l.floor, l.marks, l.pending, l.left, l.sweptAt, l.evicted, l.commands, l.sets, l.process, l.policy =
    struct.unpack(LEDGER, (redis.call('GET', KEYS[#KEYS]) or '') .. string.rep('\0', 73))
  return l
end
local function writeLedger(l, call)
  (call or redis.call)('SET', KEYS[#KEYS],
    struct.pack(LEDGER, l.floor, l.marks, l.pending, l.left, l.sweptAt, l.evicted, l.commands, l.sets, l.process, l.policy))
end
local function info(section)
  local isTold, text = pcall(redis.call, 'INFO', section)
  return isTold and text or ''
end
-- The server's counts of evicted keys and of commands; nothing if it hides them.
local function evictions()
  local stats = info('stats')
  local at = string.find(stats, '\nevicted_keys:', 1, true)
  if at then return tonumber(string.match(stats, '%d+', at)), tonumber(string.match(stats, 'total_commands_processed:(%d+)') or 0) end
end
-- Its process, the first letter of its eviction policy, and its count of CONFIG SET. Redis 6 does not count that apart from CONFIG GET.
local function settings()
  local server = info('server')
  return tonumber(string.match(server, 'run_id:(%x%x%x%x%x%x%x%x)') or '0', 16),
    string.match(info('memory'), 'maxmemory_policy:(%a)') or 'a',
    tonumber(string.match(info('commandstats'), 'cmdstat_config|set:calls=(%d+)') or 0)
end
-- Whether no record can have been evicted since the last look. If so, this look becomes the last.
local function hasKeptRecords(l, evicted, commands)
  local process, policy, sets = settings()
  local isReset = process ~= l.process or evicted < l.evicted or commands < l.commands or sets < l.sets
  -- Records have no TTL, so the volatile policies spare them.
  local isKept
  if isReset then
    -- The first look after an upgrade cannot tell when the policy was set, and trusts it as earlier releases did.
    isKept = evicted == 0 or policy == 'v' and (sets == 0 or l.policy == '\0')
  else
    -- It takes two CONFIG SETs to switch to allkeys and back.
    local both = l.policy .. policy
    isKept = evicted == l.evicted or sets - l.sets < 2 and (both == 'vv' or both == 'vn' or both == 'nv')
  end
  if isKept and (isReset or evicted ~= l.evicted or sets ~= l.sets or policy ~= l.policy) then
    l.evicted, l.commands, l.process, l.policy, l.sets = evicted, commands, process, policy, sets
    writeLedger(l, redis.pcall)
  end
  return isKept
end
-- The store's identity, which is revoked first if the server may have evicted records. A request reads the settings only if the counts have changed.
local function identity(l, isRequest)
  local id, evicted, commands = redis.call('GET', KEYS[1]) or '', evictions()
  if #id ~= 24 or not evicted or isRequest and evicted == l.evicted and commands >= l.commands or hasKeptRecords(l, evicted, commands) then
    return id
  end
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
