package io.quorate.transport.grpc.internal.client.channel;

import io.quorate.internal.net.Hosts;
import io.quorate.ring.internal.HostPort;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;

/** Resolves a server's addresses. May block; called only on threads where that is allowed. */
@FunctionalInterface
public interface AddressLookup {
    /** The operating system's resolver, past Java's cache: a node may be back at another address. */
    AddressLookup SYSTEM = server -> Hosts.SYSTEM.lookUpLatest(server.host()).stream()
            .map(address -> new InetSocketAddress(address, server.port()))
            .toList();

    /** All addresses, in the order to try them. */
    List<InetSocketAddress> find(HostPort server) throws IOException;
}
