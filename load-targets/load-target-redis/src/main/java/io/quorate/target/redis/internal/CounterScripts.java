package io.quorate.target.redis.internal;

import io.quorate.target.Target;

/**
 * What counters need beside {@code INCR}, and locks beside {@code SET}. Counters answer with one number: the new one after a change, and otherwise
 * the present one, negated.
 */
final class CounterScripts {

    /** Not {@code GET}, so that the server refuses a value that no load can have counted up to. */
    static final String GET = "local n = redis.call('GET', KEYS[1]) or '0' if n:match('^%d+$') then return 0 - n end "
            + "return redis.error_reply('ERR ' .. KEYS[1] .. ' holds something else than a counter: use another database')";

    static final String COMPARE_AND_SET = "local n = redis.call('GET', KEYS[1]) or '0' "
            + "if n == ARGV[1] then return redis.call('INCR', KEYS[1]) end return 0 - n";

    /** The usual fixed window. */
    static final String INCREMENT_IN_WINDOW =
            "local n = redis.call('INCR', KEYS[1]) if n == 1 then redis.call('PEXPIRE', KEYS[1], ARGV[1]) end return n";

    /** A lock's value is its owner. The answer is of no interest. */
    static final String UNLOCK =
            "if redis.call('GET', KEYS[1]) == ARGV[1] then return redis.call('DEL', KEYS[1]) end return 0";

    private CounterScripts() {}

    static void report(final long answer, final Target.Completion completion) {
        completion.onCounter(Math.abs(answer), answer > 0);
    }
}
