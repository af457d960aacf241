package io.quorate.testkit.simulation;

import io.quorate.engine.internal.atomic.HostName;
import io.quorate.testkit.TestRequest;
import io.quorate.testkit.internal.TestReply;
import java.nio.charset.StandardCharsets;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The bytes of a value for which links and nodes take time. The value of a lease names the real process and host. Those names count with a fixed length, or
 * the same seed would give another run in another process.
 */
final class ChargedBytes {
    private static final String HOLDER =
            holder(ProcessHandle.current().pid(), HostName.LOCAL.replaceAll("\\P{ASCII}", "?"));
    private static final int CHARGED_FOR_HOLDER = holder(10_000, "pc").length();

    /** No record of a lease is longer, so a large value need not be searched. */
    private static final int MOST_LEASE_BYTES = 1_024;

    private ChargedBytes() {}

    static long of(final TestRequest request) {
        return of(request.valueLength(), request::value);
    }

    static long of(final @Nullable TestReply reply) {
        return reply == null ? 0 : of(reply.valueLength(), reply::value);
    }

    private static long of(final int length, final Supplier<byte[]> value) {
        final boolean isLease = length >= HOLDER.length()
                && length <= MOST_LEASE_BYTES
                && new String(value.get(), StandardCharsets.ISO_8859_1).contains(HOLDER);
        return isLease ? length - HOLDER.length() + CHARGED_FOR_HOLDER : length;
    }

    private static String holder(final long pid, final String host) {
        return "lease of process " + pid + ", on " + host + " since ";
    }
}
