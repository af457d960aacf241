package io.quorate.comparison.internal.atomic;

import java.nio.charset.StandardCharsets;
import java.util.concurrent.atomic.AtomicLong;

/** Keys that nobody has used, and the value that all get. Threads: any. */
final class FreshKeys {

    private static final int VALUE_BYTES = 100;

    private final AtomicLong count = new AtomicLong();

    byte[] next() {
        return ("key-" + count.incrementAndGet()).getBytes(StandardCharsets.US_ASCII);
    }

    static byte[] value() {
        return "v".repeat(VALUE_BYTES).getBytes(StandardCharsets.US_ASCII);
    }
}
