-- Records the end of a sweep. Returns the marker.
-- KEYS: those of the marker. ARGV: number of states that will expire later.
local ledger = readLedger()
ledger.pending, ledger.left, ledger.sweptAt = tonumber(ARGV[1]), tonumber(ARGV[1]), redis.call('TIME')[1] * 1000
writeLedger(ledger, redis.pcall)
