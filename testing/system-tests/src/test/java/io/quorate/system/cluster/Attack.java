package io.quorate.system.cluster;

import io.quorate.system.NodeTransport;
import java.io.IOException;

/** What a bad client does for some seconds to the port of a node that the test has started on loopback. */
interface Attack {
    /** The node holds a value of this size under {@link #LARGE_KEY}. */
    int LARGE = 1_000_000;

    String LARGE_KEY = "large";

    /** The size of the value of {@link #MEDIUM_KEY}, which fits a frame. */
    int MEDIUM = 30_000;

    String MEDIUM_KEY = "m";

    /** How many connections an attack by numbers opens. */
    int CONNECTIONS = 300;

    /** Returns how it went. */
    String run(int port, long endNs) throws IOException;

    /** The protocol that it abuses. */
    NodeTransport transport();
}
