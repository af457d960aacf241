-- Gives a server another identity, unless somebody else has just done so. Returns the marker that it has now.
-- KEYS: those of the marker. ARGV: identity that the sender has seen, empty for none; new identity; ring and facts, each empty to keep it.
local ledger = readLedger()
if identity(ledger) == ARGV[1] then
  if ARGV[3] ~= '' then redis.call('SET', KEYS[2], ARGV[3]) end
  if ARGV[4] ~= '' then redis.call('SET', KEYS[3], ARGV[4]) end
  redis.call('SET', KEYS[1], ARGV[2])
  -- A new store answers only for later evictions, and a revoked one for none.
  local evicted, commands = evictions()
  ledger.evicted, ledger.commands = evicted or 0, commands or 0
  ledger.process, ledger.policy, ledger.sets = settings()
  writeLedger(ledger)
end
