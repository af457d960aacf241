package io.quorate.comparison.internal.peers;

import java.util.List;

/**
 * A cluster to compare, as it was started for that.
 *
 * @param name short, for tables and charts
 * @param plugin the load target that reaches it; empty for Quorate nodes
 * @param arguments of {@code quorate run} that name it
 * @param put where a value is when its put is acknowledged
 * @param get what a get may return
 */
record Peer(String name, String plugin, List<String> arguments, String put, String get) {

    /** One that a plugin reaches. */
    static Peer at(final String name, final String url, final String put, final String get) {
        return new Peer(name, url.split("[-:]", -1)[0], List.of("--target=" + url), put, get);
    }
}
