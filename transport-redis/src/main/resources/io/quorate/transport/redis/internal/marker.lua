-- Returns the marker: identity, ring, facts, marks, vote on atomic keys and ledger. Every script that changes the marker ends with this one.
-- KEYS: those of the marker.
local marker = {identity(readLedger())}
for i = 2, #KEYS do marker[i] = redis.call('GET', KEYS[i]) or '' end
return marker
