package io.quorate.internal.tls;

import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Date;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Warns every day in the last two weeks of a certificate. One thread checks; any thread may ask. */
final class CertificateExpiry {
    static final long CHECK_MINUTES = 60;

    private static final Duration SOON = Duration.ofDays(14);
    private static final long NEVER = Long.MIN_VALUE;

    private final Path file;
    private final Supplier<X509Certificate[]> chain;
    private final Consumer<String> warnings;
    private long warnedOfDays = NEVER;

    CertificateExpiry(final Path file, final Supplier<X509Certificate[]> chain, final Consumer<String> warnings) {
        this.file = file;
        this.chain = chain;
        this.warnings = warnings;
    }

    /** The end of the chain's first certificate to expire. */
    Instant at() {
        return Arrays.stream(chain.get())
                .map(X509Certificate::getNotAfter)
                .map(Date::toInstant)
                .min(Instant::compareTo)
                .orElse(Instant.MAX);
    }

    /** Whether there are less than two weeks left. */
    static boolean isNear(final Instant expiry, final Instant now) {
        return expiry.isBefore(now.plus(SOON));
    }

    void check(final Instant now) {
        final Instant expiry = at();
        if (!isNear(expiry, now)) {
            warnedOfDays = NEVER;
            return;
        }
        final long days = Math.floorDiv(
                Duration.between(now, expiry).toSeconds(), Duration.ofDays(1).toSeconds());
        if (days != warnedOfDays) {
            warnedOfDays = days;
            warnings.accept("the certificate in " + file + (expiry.isBefore(now) ? " expired" : " expires") + " at "
                    + expiry + ": replace the file, and new connections use it within 10 s");
        }
    }
}
