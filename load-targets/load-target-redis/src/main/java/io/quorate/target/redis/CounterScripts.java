package io.quorate.target.redis;

import io.quorate.target.Target;

/**
 * What a counter needs beside {@code INCR}. All three answer with one number: the new one after a change, and otherwise
 * the present one, negated.
 */
final class CounterScripts {

    /** Not {@code GET}, so that the server refuses a value that no load can have counted up to. */
    static final String GET = "local n = redis.call('GET', KEYS[1]) or '0' if n:match('^%d+$') then return 0 - n end "
            + "return redis.error_reply('ERR ' .. KEYS[1] .. ' holds something else than a counter: use another database')";

    static final String COMPARE_AND_SET = "local n = redis.call('GET', KEYS[1]) or '0' "
            + "if n == ARGV[1] then return redis.call('INCR', KEYS[1]) end return 0 - n";

    private CounterScripts() {}

    static void report(final long answer, final Target.Completion completion) {
        completion.onCounter(Math.abs(answer), answer > 0);
    }
}
