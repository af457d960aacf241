-- Returns the marker: identity, ring, facts, marks and vote on atomic keys. Every script that changes the marker ends with this one.
-- KEYS: those of the marker.
local marker = {}
for i, key in ipairs(KEYS) do marker[i] = redis.call('GET', key) or '' end
return marker
