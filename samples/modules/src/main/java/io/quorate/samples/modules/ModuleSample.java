package io.quorate.samples.modules;

import io.quorate.QuorateClient;
import io.quorate.transport.Transport;
import io.quorate.transport.direct.DirectTransport;
import io.quorate.transport.grpc.GrpcTransport;

/** Puts a value and gets it back over each transport, from a module. */
public final class ModuleSample {

    private ModuleSample() {}

    /**
     * Runs the sample.
     *
     * @param args {@code host:port,host:port,...}
     */
    public static void main(final String[] args) {
        putAndGet(args[0], DirectTransport.create());
        putAndGet(args[0], GrpcTransport.create());
    }

    private static void putAndGet(final String servers, final Transport transport) {
        try (QuorateClient client =
                QuorateClient.builder().target(servers).transport(transport).connect()) {
            client.put("greeting", "hello");
            System.out.println("got " + client.get("greeting").text() + " in " + ModuleSample.class.getModule() + " over "
                    + transport.getClass().getSimpleName());
        }
    }
}
