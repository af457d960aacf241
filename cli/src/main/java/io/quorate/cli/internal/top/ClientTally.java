package io.quorate.cli.internal.top;

import io.quorate.cli.internal.data.SafeText;
import io.quorate.serving.internal.traffic.TrafficSample.Counts;
import io.quorate.serving.internal.traffic.TrafficSample.Identity;
import io.quorate.transport.internal.Introduction;
import java.nio.charset.StandardCharsets;

/** One client, over all its connections to all nodes. */
final class ClientTally {
    /** What its connections have in common. Clients that tell no instance are one if they share a host and a principal. */
    record Id(Introduction introduction, String host, String principal) {
        static Id of(final Identity identity) {
            // A client may reach each node from another address.
            return new Id(
                    identity.introduction(),
                    identity.introduction().instance() == 0 ? identity.host() : "",
                    identity.principal());
        }
    }

    /** That of the first connection that was seen. */
    final Identity identity;

    Counts counts = Counts.NONE;
    double calls;
    double writes;
    double bytes;

    ClientTally(final Identity identity) {
        this.identity = identity;
    }

    /** Safe for a terminal; empty if it has told none. */
    String name() {
        return escaped(identity.introduction().name());
    }

    String principal() {
        return escaped(identity.principal());
    }

    String address() {
        final String host = escaped(identity.host());
        return (host.indexOf(':') < 0 ? host : "[" + host + "]") + ":" + identity.port();
    }

    /** Enough to find it among the clients. */
    String label() {
        return name().isEmpty() ? address() : name();
    }

    private static String escaped(final String text) {
        return SafeText.escaped(text.getBytes(StandardCharsets.UTF_8));
    }
}
