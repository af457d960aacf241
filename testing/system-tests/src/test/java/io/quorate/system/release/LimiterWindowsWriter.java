package io.quorate.system.release;

import io.quorate.QuorateClient;
import io.quorate.RateLimiter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/**
 * Leaves the windows of rate limiters in a cluster, for {@link LimiterWindows}. packaging/dist/make-fixtures runs this source file with the jars
 * of a release.
 */
final class LimiterWindowsWriter {

    static final Duration LONG_WINDOW = Duration.ofDays(30_000);
    static final int LOGINS = 5;
    static final int CALLS = 1_000_000;
    static final String TAKEN_FILE = "permits-taken.txt";

    private LimiterWindowsWriter() {}

    /** Takes the cluster's URL, and a folder for what a reader must know. */
    public static void main(final String[] args) throws IOException {
        try (QuorateClient client = QuorateClient.connect(args[0])) {
            logins(client).tryAcquire("partly/used", 2);
            logins(client).tryAcquire("used-up", LOGINS);
            perSecond(client).tryAcquire("ended");
            for (int call = 0; call < 300; call++) {
                calls(client).tryAcquire("in-blocks");
            }
        }
        // A client that closes may return the rest of its block.
        try (QuorateClient client = QuorateClient.connect(args[0])) {
            Files.writeString(
                    Path.of(args[1], TAKEN_FILE),
                    client.atomic()
                            .get("calls/" + LONG_WINDOW.toMillis() + "ms/in-blocks")
                            .text());
        }
    }

    static RateLimiter logins(final QuorateClient client) {
        return client.atomic().rateLimiter("logins", LOGINS, LONG_WINDOW);
    }

    static RateLimiter calls(final QuorateClient client) {
        return client.atomic().rateLimiter("calls", CALLS, LONG_WINDOW);
    }

    static RateLimiter perSecond(final QuorateClient client) {
        return client.atomic().rateLimiter("per-second", 1, Duration.ofSeconds(1));
    }
}
