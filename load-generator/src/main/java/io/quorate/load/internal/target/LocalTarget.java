package io.quorate.load.internal.target;

import io.quorate.target.Capabilities;
import io.quorate.target.Promise;
import io.quorate.target.Target;

/** A target without servers: it takes every size and every operation on plain keys, and promises nothing about reads, so that a run need not write every key first. */
public abstract class LocalTarget implements Target {

    @Override
    public final Capabilities capabilities() {
        return new Capabilities(true, true, Integer.MAX_VALUE, Integer.MAX_VALUE);
    }

    @Override
    public Promise promise() {
        return Promise.NONE;
    }
}
