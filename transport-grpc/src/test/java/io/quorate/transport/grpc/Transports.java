package io.quorate.transport.grpc;

import io.quorate.transport.grpc.internal.client.ClientRuntime;
import io.quorate.transport.grpc.internal.client.channel.AddressLookup;
import java.util.function.LongSupplier;

/** Opens what a transport keeps to its package, for the tests of the packages below. */
public final class Transports {

    private Transports() {}

    public static ClientRuntime runtimeOf(final GrpcTransport transport) {
        return transport.runtime();
    }

    public static int inFlightOf(final GrpcTransport transport) {
        return transport.inFlight();
    }

    public static GrpcTransport create(
            final GrpcTransportOptions options, final LongSupplier clock, final AddressLookup lookup) {
        return GrpcTransport.create(options, clock, lookup);
    }
}
