package io.quorate.serving.internal.access;

import io.quorate.serving.internal.limits.ClientLoad;

/**
 * Someone with an identity that the node has checked. Connections and streams keep this object, so that changed rights hold for the next request.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public class Principal {
    private final String name;
    private final ClientLoad load;
    private volatile Grant grant;

    public Principal(final String name, final Grant grant) {
        this(name, grant, new ClientLoad());
    }

    /** A principal that shares its limits with others. */
    Principal(final String name, final Grant grant, final ClientLoad load) {
        this.name = name;
        this.load = load;
        this.grant = grant;
    }

    public String name() {
        return name;
    }

    /** What it has under way. */
    public ClientLoad load() {
        return load;
    }

    Grant grant() {
        return grant;
    }

    void grant(final Grant changed) {
        grant = changed;
    }
}
