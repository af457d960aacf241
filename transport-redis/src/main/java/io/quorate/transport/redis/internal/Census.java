package io.quorate.transport.redis.internal;

import io.quorate.redis.internal.RespReply;
import io.quorate.redis.internal.RespWriter;
import io.quorate.time.Env;
import io.quorate.version.internal.HybridLogicalClock;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * How many records servers hold under a key prefix, and beside it. It shows a prefix to be wrong where no server has recorded the right one.
 *
 * @param prefix the prefix
 * @param inside the number of records with the prefix
 * @param outside the number of other keys whose values look like records
 * @param example the name of one of those; empty if there is none
 */
public record Census(String prefix, long inside, long outside, String example) {
    private static final String FIRST_PAGE = "0";

    /** No record is older than Quorate. */
    private static final long EARLIEST_MS =
            Instant.parse("2024-01-01T00:00:00Z").toEpochMilli();

    private static final long AHEAD_MS = TimeUnit.DAYS.toMillis(1);

    private record Page(String nextCursor, Census census) {}

    /** Looks at every key of these servers. */
    public static Census of(final List<Server> servers, final String prefix, final Env env)
            throws IOException, InterruptedException {
        Census all = new Census(prefix, 0, 0, "");
        for (final Server server :
                servers.stream().filter(one -> !one.wasEmpty()).toList()) {
            String cursor = FIRST_PAGE;
            do {
                final Page page = server.link()
                        .ask(page(cursor, prefix, env.wallMs()), reply -> new Page(reply.text(0), read(prefix, reply)));
                all = all.plus(page.census);
                cursor = page.nextCursor;
            } while (!cursor.equals(FIRST_PAGE));
        }
        return all;
    }

    /** Whether a census has failed because the user may not list keys. */
    public static boolean isDenied(final IOException failure) {
        return String.valueOf(failure.getMessage()).contains("NOPERM");
    }

    /** The command for a sample of a server's keys. */
    static Consumer<RespWriter> firstPage(final String prefix, final long nowMs) {
        return page(FIRST_PAGE, prefix, nowMs);
    }

    /** Reads the reply for one page. */
    static Census read(final String prefix, final RespReply reply) {
        return new Census(prefix, reply.number(1), reply.number(2), reply.text(3));
    }

    private static Consumer<RespWriter> page(final String cursor, final String prefix, final long nowMs) {
        return writer -> Script.CENSUS
                .callOnMarker(writer)
                .text(cursor)
                .text(prefix)
                .text(upperHalf(EARLIEST_MS))
                .text(upperHalf(Math.min(Math.max(0, nowMs), HybridLogicalClock.MAX_WALL_MS - AHEAD_MS) + AHEAD_MS));
    }

    private Census plus(final Census more) {
        return new Census(
                prefix, inside + more.inside, outside + more.outside, example.isEmpty() ? more.example : example);
    }

    private static String upperHalf(final long wallMs) {
        return Long.toString(HybridLogicalClock.of(wallMs, 0) >>> Integer.SIZE);
    }

    /** Why the prefix cannot be the cluster's; null if it can. A few strays prove nothing: a client may once have had a wrong prefix. */
    @Nullable
    public String objection() {
        return outside > inside
                ? "found " + inside + " records with the key prefix " + prefix + " but " + outside
                        + " with another, such as " + example + ": give the clients' prefix with --redis-prefix."
                        + " To record it: quorate redis configure"
                : null;
    }
}
