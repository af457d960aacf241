package io.quorate.serving.internal.traffic;

import io.quorate.serving.internal.traffic.TrafficSample.Counts;
import io.quorate.serving.internal.traffic.TrafficSample.Identity;
import io.quorate.transport.ReplicaListener;
import io.quorate.transport.ReplicaReply;
import io.quorate.transport.internal.Introduction;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import org.jspecify.annotations.Nullable;

/**
 * The counts of one connection, and who is at its other end.
 *
 * <p><b>Threads.</b> Its event loop, except for {@link #close}. <b>Allocation.</b> None while nobody samples.
 */
public final class ClientConnection {
    private final LoopTraffic loop;
    private final @Nullable SocketAddress address;
    private Introduction introduction = Introduction.NONE;
    private int release;
    private String principal = "";

    /** False for members and operators, which only ask about the cluster. */
    private boolean isClient;

    private long requests;
    private long bytes;
    private long refusals;

    ClientConnection(final LoopTraffic loop, final @Nullable SocketAddress address) {
        this.loop = loop;
        this.address = address;
    }

    public void introduce(final Introduction told, final int toldRelease) {
        introduction = told;
        release = toldRelease;
        isClient = true;
    }

    public void logIn(final String name) {
        principal = name;
    }

    public void onRequests(final int count) {
        isClient = true;
        requests += count;
    }

    public void onBytes(final int count) {
        bytes += count;
    }

    /** Counts a failure if it is a refusal. */
    public void onFailure(final int fate) {
        if (fate == ReplicaListener.REFUSED || fate == ReplicaListener.OVERLOADED) {
            refusals++;
        }
    }

    public boolean isSampled() {
        return loop.isSampled();
    }

    /** Offers an answered request to the samples. The reply is null if it has failed. */
    public void offer(final SeenRequest request, final @Nullable ReplicaReply reply) {
        if (request.end(reply)) {
            offer(request);
        }
    }

    /** Offers a request that has {@linkplain SeenRequest#end ended} as a call. */
    public void offer(final SeenRequest request) {
        loop.offer(request, this);
    }

    public void close() {
        loop.remove(this);
    }

    boolean isClient() {
        return isClient;
    }

    Counts counts() {
        return new Counts(requests, bytes, refusals);
    }

    Identity identity() {
        return address instanceof InetSocketAddress socket
                ? new Identity(introduction, release, socket.getHostString(), socket.getPort(), principal)
                : new Identity(introduction, release, "", 0, principal);
    }
}
