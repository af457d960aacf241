-- Sets a store's vote on atomic keys, in the form that AtomicVote describes. Returns the marker that the server has now.
-- KEYS: those of the marker. ARGV: UUID of the store, letter of the vote.
if string.sub(redis.call('GET', KEYS[1]) or '', 9) == ARGV[1] then redis.call('SET', KEYS[5], ARGV[1] .. ARGV[2]) end
