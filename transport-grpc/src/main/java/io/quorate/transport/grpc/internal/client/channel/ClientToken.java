package io.quorate.transport.grpc.internal.client.channel;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.quorate.internal.files.UserFile;
import io.quorate.internal.tls.TlsFiles;
import io.quorate.transport.grpc.internal.wire.Bearer;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Adds the token in a file to every call. Only for encrypted channels. Thread-safe. */
final class ClientToken implements ClientInterceptor {
    private static final Logger LOG = LoggerFactory.getLogger(ClientToken.class);
    private static final Pattern TOKEN = Pattern.compile("[!-~]{16,4096}");

    private final Path file;
    private volatile String header;

    /** Reads the file, and again whenever it changes. An {@link IllegalArgumentException} says what is wrong with it. */
    ClientToken(final Path file, final TlsFiles files) {
        this.file = file;
        try {
            this.header = read();
            files.follow(() -> header = read(), file);
        } catch (final IOException | GeneralSecurityException e) {
            throw new IllegalArgumentException("token file=" + file + " cannot be used: " + e.getMessage(), e);
        }
    }

    /** For a login: takes the file as it is now, if it is usable. */
    void refresh() {
        try {
            header = read();
        } catch (final IOException e) {
            // The thread that follows the file warns of it.
            LOG.debug("the old token stays", e);
        }
    }

    private String read() throws IOException {
        final String token = UserFile.SECRET.text(file).strip();
        if (!TOKEN.matcher(token).matches()) {
            throw new IOException("it must contain one token of 16 to 4096 printable characters, without spaces");
        }
        return Bearer.headerOf(token);
    }

    @Override
    public <Q, M> ClientCall<Q, M> interceptCall(
            final MethodDescriptor<Q, M> method, final CallOptions options, final Channel next) {
        return new SimpleForwardingClientCall<>(next.newCall(method, options)) {
            @Override
            public void start(final Listener<M> listener, final Metadata headers) {
                headers.put(Bearer.AUTHORIZATION, header);
                super.start(listener, headers);
            }
        };
    }
}
