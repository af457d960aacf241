-- Stores a record unless the server holds a newer version. Returns what it held, as {id, held} if the version was purged earlier.
-- Returns {id} if this is not the store that the sender means.
-- KEYS: the record's key, the identity's key. ARGV: identity, record, index of the last byte to return.
local id = redis.call('GET', KEYS[2])
if id ~= ARGV[1] then return {id or ''} end
local held, isPurged = store(KEYS[1], ARGV[2], ARGV[3])
return isPurged and {id, held} or held
