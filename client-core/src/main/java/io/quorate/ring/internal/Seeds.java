package io.quorate.ring.internal;

import io.quorate.ring.NodeDescriptor;
import java.util.ArrayList;
import java.util.List;

/**
 * Parses and checks the seed addresses of a client.
 *
 * <p><b>Threads.</b> Thread-safe; pure functions.
 */
public final class Seeds {

    private Seeds() {}

    /**
     * Splits a comma-separated list of servers.
     *
     * @param target servers as host:port, separated by commas
     * @return the servers
     * @throws IllegalArgumentException if one is empty
     */
    public static List<String> parse(final String target) {
        HostPort.refuseUrl(target);
        final List<String> seeds = new ArrayList<>();
        for (final String part : target.split(",", -1)) {
            final String seed = part.strip();
            if (seed.isEmpty()) {
                throw new IllegalArgumentException(
                        "target=\"" + target
                                + "\" has an empty server: write host:port, separated by single commas, for example a:7000,b:7000");
            }
            seeds.add(seed);
        }
        return seeds;
    }

    /**
     * Adds a port to a server that has none.
     *
     * @param server {@code host} or {@code [address]}, with or without a port
     * @param defaultPort the port to add; 0 for none
     * @return the server, not checked
     */
    public static String withPort(final String server, final int defaultPort) {
        final boolean hasNoPort = server.indexOf(':') < 0 || server.endsWith("]");
        return hasNoPort && defaultPort != 0 ? server + ':' + defaultPort : server;
    }

    /**
     * Checks and normalises servers whose kind has a usual port.
     *
     * @param seeds servers as host or host:port
     * @param defaultPort the port of those that have none; 0 if they need one
     * @return the normalised servers
     * @throws IllegalArgumentException if there are none, or one is a duplicate or malformed
     */
    public static List<String> check(final List<String> seeds, final int defaultPort) {
        final List<String> complete = new ArrayList<>(seeds.size());
        for (final String seed : seeds) {
            complete.add(withPort(seed, defaultPort));
        }
        return check(complete);
    }

    /**
     * Checks and normalises servers.
     *
     * @param seeds servers as host:port
     * @return the normalised servers
     * @throws IllegalArgumentException if there are none, or one is a duplicate or malformed
     */
    public static List<String> check(final List<String> seeds) {
        if (seeds.isEmpty()) {
            throw new IllegalArgumentException(
                    "seeds is empty: name at least one server as host:port, by target(...) or seeds(...)");
        }
        final List<String> checked = new ArrayList<>(seeds.size());
        for (final String seed : seeds) {
            final String name = NodeDescriptor.of(seed).name();
            final int first = checked.indexOf(name);
            if (first >= 0) {
                throw new IllegalArgumentException("seeds has server \"" + seed + "\" twice, at positions "
                        + (first + 1) + " and " + (checked.size() + 1) + ": remove one");
            }
            checked.add(name);
        }
        return List.copyOf(checked);
    }
}
