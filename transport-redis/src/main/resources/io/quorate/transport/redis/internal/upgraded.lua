-- Records that the programs of earlier releases that have made marks are gone. Returns the marker.
-- KEYS: those of the marker.
local ledger, marks = readLedger(), redis.call('GET', KEYS[4])
ledger.marks = marks and struct.unpack('>I8', marks, 26) or 0
writeLedger(ledger)
