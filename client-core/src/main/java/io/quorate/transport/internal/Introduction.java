package io.quorate.transport.internal;

import io.quorate.transport.ReplicaListener;

/**
 * What a client tells each node about itself when it connects.
 *
 * @param name for operators; empty if the client has none
 * @param instance the same on all its connections, which tells apart clients of one name; 0 if the client has none
 */
public record Introduction(String name, long instance) {
    public static final int MAX_NAME_CHARS = 200;
    public static final Introduction NONE = new Introduction("", 0);

    /** A listener that knows its client. Clients may share a transport, so the transport cannot know it. */
    public interface Source {
        Introduction introduction();
    }

    /** Cuts the name, since any caller may have sent it. */
    public Introduction {
        name = name.substring(0, Math.min(name.length(), MAX_NAME_CHARS));
    }

    public static Introduction of(final ReplicaListener listener) {
        return listener instanceof Source source ? source.introduction() : NONE;
    }
}
