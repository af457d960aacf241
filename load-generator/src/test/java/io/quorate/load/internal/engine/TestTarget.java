package io.quorate.load.internal.engine;

import io.quorate.load.internal.target.LocalTarget;
import io.quorate.target.Promise;
import java.nio.charset.StandardCharsets;

/** A target that needs no connection and can do everything; what becomes of an operation is up to the test. */
public abstract class TestTarget extends LocalTarget {

    private static final int PREFIX = "load-".length();

    /** What a target does with an operation on a key, whichever it is. */
    public interface Handler {
        void begin(Completion completion, int keyIndex);
    }

    public static TestTarget of(final Handler handler) {
        return new TestTarget() {
            @Override
            protected void begin(final Completion completion, final byte[] key) {
                final String digits = new String(key, StandardCharsets.US_ASCII).substring(PREFIX);
                handler.begin(completion, Integer.parseInt(digits));
            }
        };
    }

    /** Begins any operation. */
    protected abstract void begin(Completion completion, byte[] key);

    @Override
    public Promise promise() {
        return Promise.LINEARIZABLE;
    }

    @Override
    public Call newCall(final Completion completion) {
        return new Call() {
            @Override
            public void get(final byte[] key) {
                begin(completion, key);
            }

            @Override
            public void put(final byte[] key, final byte[] value, final int valueLength) {
                begin(completion, key);
            }

            @Override
            public void delete(final byte[] key) {
                begin(completion, key);
            }
        };
    }
}
