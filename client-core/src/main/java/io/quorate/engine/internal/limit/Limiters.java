package io.quorate.engine.internal.limit;

import io.quorate.time.Env;

/** What all rate limiters of a client share. */
public record Limiters(Allowances allowances, CheckQueue checks, LimiterWarnings warnings) {

    public Limiters(final Env env) {
        this(new Allowances(env), new CheckQueue(env.nowNs()), new LimiterWarnings());
    }
}
