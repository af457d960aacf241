package io.quorate.load.internal.target;

import io.quorate.url.internal.DurationText;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.HashSet;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * What a simulated server does with an operation.
 *
 * <p><b>Threads.</b> Immutable. <b>Units.</b> Nanoseconds.
 *
 * @param servers how many operations are served at a time
 * @param sigma standard deviation of their logarithms, if that is {@link Distribution#LOGNORMAL}
 * @param queue how many operations may wait; what comes then is refused as overload
 * @param seed of the service times
 */
public record SimulatedService(
        int servers, long meanNs, Distribution distribution, double sigma, int queue, long seed) {

    /** What its texts begin with. */
    public static final String PREFIX = "sim:";

    private static final long MAX_SERVICE_S = 1_000_000_000;
    private static final int MAX_SERVERS = 10_000;
    private static final double MAX_SIGMA = 5;
    private static final int US_DIGITS = 3;
    private static final String EXAMPLE = "; use for example sim:servers=1,service=200us,dist=fixed";

    /** How service times are distributed. */
    public enum Distribution {
        /** All the same. */
        FIXED,
        /** Without memory: many short ones, few long ones. */
        EXPONENTIAL,
        /** With a long tail. */
        LOGNORMAL
    }

    /** Checks the ranges. */
    public SimulatedService {
        if (servers < 1 || servers > MAX_SERVERS) {
            throw new IllegalArgumentException("servers=" + servers + " must be 1 to " + MAX_SERVERS);
        }
        if (meanNs < 1) {
            throw new IllegalArgumentException("service=" + meanNs + "ns must be at least 1 ns");
        }
        if (!(sigma > 0 && sigma <= MAX_SIGMA)) {
            throw new IllegalArgumentException("sigma=" + sigma + " must be above 0 and at most " + MAX_SIGMA);
        }
        if (queue < 0) {
            throw new IllegalArgumentException("queue=" + queue + " must be at least 0");
        }
    }

    /**
     * Reads a service: {@code sim:}, which may be left out, and, separated by commas, {@code servers=COUNT} (1), {@code service=TIME} (200us), {@code dist=fixed},
     * {@code exponential} or {@code lognormal} (fixed), {@code sigma=NUMBER} (1), {@code queue=COUNT} (no limit), {@code seed=NUMBER} (1).
     *
     * @param text all, some or none of them
     * @throws IllegalArgumentException if it is malformed; the message names what is wrong and what would be right
     */
    public static SimulatedService parse(final String text) {
        int servers = 1;
        long meanNs = TimeUnit.MICROSECONDS.toNanos(200);
        Distribution distribution = Distribution.FIXED;
        double sigma = 1;
        int queue = Integer.MAX_VALUE;
        long seed = 1;
        final String rest = text.startsWith(PREFIX) ? text.substring(PREFIX.length()) : text;
        final Set<String> seen = new HashSet<>();
        for (final String part : rest.isEmpty() ? new String[0] : rest.split(",", -1)) {
            final int equals = part.indexOf('=');
            if (equals < 0) {
                throw malformed("\"" + part + "\" has no value");
            }
            final String name = part.substring(0, equals);
            final String value = part.substring(equals + 1);
            if (!seen.add(name)) {
                throw malformed(name + " is given twice");
            }
            try {
                switch (name) {
                    case "servers" -> servers = Integer.parseInt(value);
                    case "service" -> meanNs = timeNs(value);
                    case "dist" -> distribution = distribution(value);
                    case "sigma" -> sigma = Double.parseDouble(value);
                    case "queue" -> queue = Integer.parseInt(value);
                    case "seed" -> seed = Long.parseLong(value);
                    default ->
                        throw malformed(
                                "there is no \"" + name + "\": use servers, service, dist, sigma, queue and seed");
                }
            } catch (final NumberFormatException e) {
                throw malformed(name + "=" + value + " is not a valid number");
            }
        }
        try {
            return new SimulatedService(servers, meanNs, distribution, sigma, queue, seed);
        } catch (final IllegalArgumentException e) {
            throw malformed(String.valueOf(e.getMessage()));
        }
    }

    private static long timeNs(final String value) {
        final Duration time = DurationText.parse(value);
        if (time == null) {
            throw malformed("service=" + value + " is not a time: use " + DurationText.ADVICE);
        }
        if (time.toSeconds() >= MAX_SERVICE_S) {
            throw malformed("service=" + value + " must be below " + MAX_SERVICE_S + "s");
        }
        return time.toNanos();
    }

    private static Distribution distribution(final String value) {
        for (final Distribution distribution : Distribution.values()) {
            if (distribution.name().toLowerCase(Locale.ROOT).equals(value)) {
                return distribution;
            }
        }
        throw malformed("dist=" + value + " is not known: use fixed, exponential or lognormal");
    }

    private static IllegalArgumentException malformed(final String problem) {
        return new IllegalArgumentException(problem + EXAMPLE);
    }

    /** The canonical form, which {@link #parse} reads. */
    @Override
    public String toString() {
        final StringBuilder text = new StringBuilder(PREFIX)
                .append("servers=")
                .append(servers)
                .append(",service=")
                .append(BigDecimal.valueOf(meanNs, US_DIGITS)
                        .stripTrailingZeros()
                        .toPlainString())
                .append("us,dist=")
                .append(distribution.name().toLowerCase(Locale.ROOT));
        if (distribution == Distribution.LOGNORMAL) {
            text.append(",sigma=").append(sigma);
        }
        if (queue != Integer.MAX_VALUE) {
            text.append(",queue=").append(queue);
        }
        return text.append(",seed=").append(seed).toString();
    }
}
