-- Raises the floor, and then reads some records. Returns their headers, with zeros for none, or {id} if this is not the store that the sender means.
-- KEYS: those of the marker. ARGV: identity, floor, length and bytes of each name.
local ledger = readLedger()
local id = identity(ledger)
if id ~= ARGV[1] then return {id} end
if isAbove(ARGV[2] .. ARGV[2], ledger.floor) then
  ledger.floor = ARGV[2]
  writeLedger(ledger)
end
local headers, at, name = {}, 1, nil
while at <= #ARGV[3] do
  name, at = decode('>I4c0', ARGV[3], at)
  headers[#headers + 1] = sub(redis.call('GETRANGE', name, 0, 16) .. string.rep('\0', 17), 1, 17)
end
return table.concat(headers)
