package io.quorate.transport.grpc;

import io.quorate.transport.grpc.internal.client.ClientRuntime;

/** Opens what a transport keeps to its package, for the tests of the packages below. */
public final class Transports {

    private Transports() {}

    public static ClientRuntime runtimeOf(final GrpcTransport transport) {
        return transport.runtime();
    }
}
