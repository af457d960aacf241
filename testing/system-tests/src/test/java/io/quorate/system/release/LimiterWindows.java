package io.quorate.system.release;

import static io.quorate.system.release.LimiterWindowsWriter.CALLS;
import static io.quorate.system.release.LimiterWindowsWriter.LOGINS;
import static io.quorate.system.release.LimiterWindowsWriter.LONG_WINDOW;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.QuorateClient;
import io.quorate.RateLimitResult;
import io.quorate.RateLimiter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Continues the windows that a release has begun by {@link LimiterWindowsWriter}, with today's code. */
final class LimiterWindows {

    private LimiterWindows() {}

    static void check(final QuorateClient client, final Path recorded) throws IOException {
        final RateLimiter logins = LimiterWindowsWriter.logins(client);
        assertTrue(logins.tryAcquire("partly/used", LOGINS - 2).allowed());
        assertFalse(logins.tryAcquire("partly/used").allowed());

        final RateLimitResult refusal = logins.tryAcquire("used-up");
        assertFalse(refusal.allowed());
        assertTrue(refusal.resetAfter().compareTo(LONG_WINDOW.dividedBy(2)) > 0, refusal::toString);
        assertTrue(refusal.resetAfter().compareTo(LONG_WINDOW) < 0, refusal::toString);

        assertTrue(LimiterWindowsWriter.perSecond(client).tryAcquire("ended").allowed());

        final long taken = Long.parseLong(Files.readString(recorded.resolve(LimiterWindowsWriter.TAKEN_FILE)));
        assertEquals(
                CALLS - taken - 1,
                LimiterWindowsWriter.calls(client)
                        .withoutBlocks()
                        .tryAcquire("in-blocks")
                        .remaining());
    }
}
