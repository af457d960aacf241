package io.quorate.transport.grpc.internal.client.channel;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.quorate.internal.tls.TokenFile;
import io.quorate.transport.grpc.internal.wire.Bearer;

/** Adds the token in a file to every call. Only for encrypted channels. Thread-safe. */
final class ClientToken implements ClientInterceptor {
    private final TokenFile file;

    ClientToken(final TokenFile file) {
        this.file = file;
    }

    /** For a login: takes the file as it is now, if it is usable. */
    void refresh() {
        file.refresh();
    }

    @Override
    public <Q, M> ClientCall<Q, M> interceptCall(
            final MethodDescriptor<Q, M> method, final CallOptions options, final Channel next) {
        return new SimpleForwardingClientCall<>(next.newCall(method, options)) {
            @Override
            public void start(final Listener<M> listener, final Metadata headers) {
                headers.put(Bearer.AUTHORIZATION, Bearer.headerOf(file.token()));
                super.start(listener, headers);
            }
        };
    }
}
