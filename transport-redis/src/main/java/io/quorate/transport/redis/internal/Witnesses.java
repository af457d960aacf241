package io.quorate.transport.redis.internal;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * The servers to which a transport is connected, as witnesses for and against each other. Servers do not talk to each other, so clients carry
 * each one's {@link Marks} to the others.
 *
 * <p><b>Threads.</b> Thread-safe; never blocks. Of two servers that join at once, at least one sees the other.
 */
public final class Witnesses {
    private final List<Witness> present = new CopyOnWriteArrayList<>();

    /** The marker with which each address has last joined. It outlasts the connection, since all tunnels may break at once. */
    private final Map<String, Marker> joined = new ConcurrentHashMap<>();

    /** Adds a server, unless the others know something against it: then it is dismissed. */
    void join(final Witness witness) {
        joined.put(witness.address(), witness.marker());
        present.add(witness);
        judge(witness, markers());
        if (witness.isDismissed()) {
            // Its connection may have ended before it was added.
            leave(witness);
        } else {
            hear(witness);
        }
    }

    void leave(final Witness witness) {
        present.remove(witness);
    }

    /** Whether a server of another cluster has an address of a ring that this client reaches only through forwarded ports. It gets no mark. */
    boolean haveNamesakeAt(final String address, final Marker marker) {
        return joined.values().stream().anyMatch(known -> hasAddress(known, address))
                && joined.entrySet().stream()
                        .allMatch(known -> !hasAddress(known.getValue(), known.getKey())
                                && known.getValue().isForeignTo(marker));
    }

    private static boolean hasAddress(final Marker marker, final String address) {
        return marker.members().stream().anyMatch(member -> member.address().equals(address));
    }

    List<Marker> markers() {
        return present.stream().map(Witness::marker).toList();
    }

    /** Dismisses the servers that this one knows something against. */
    void hear(final Witness witness) {
        final List<Marker> said = List.of(witness.marker());
        for (final Witness other : present) {
            judge(other, said);
        }
    }

    /** Tells the other servers what this one knows, ahead of any request that is sent to them afterwards. */
    void spread(final Witness witness) {
        final List<Marker> said = List.of(witness.marker());
        present.forEach(other -> other.tell(said));
    }

    private static void judge(final Witness witness, final List<Marker> others) {
        final NoVote why = NoVote.by(others, witness.marker(), witness.process());
        if (why != null) {
            witness.dismiss(why);
        }
    }
}
