package io.quorate.engine.internal.feed;

import io.quorate.time.Env;

/** An instant by both clocks. A suspended machine stops the monotonic one, and the wall clock can be set back, so an age is the larger of the two. */
record Moment(long ns, long wallMs) {

    static Moment now(final Env env) {
        return new Moment(env.nowNs(), env.wallMs());
    }
}
