package io.quorate.monitor.internal;

import io.prometheus.metrics.exporter.httpserver.HTTPServer;
import io.quorate.ring.HostPort;
import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;

/** Starts Prometheus' own HTTP server. */
public final class HttpServers {
    private HttpServers() {}

    /** Fails with a message for people. */
    public static HTTPServer start(final HTTPServer.Builder server, final HostPort address) throws IOException {
        try {
            return server.inetAddress(InetAddress.getByName(address.host()))
                    .port(address.port())
                    .registerHealthHandler(false)
                    .buildAndStart();
        } catch (final UnknownHostException e) {
            throw new IOException("cannot listen on " + address + ": the host is unknown", e);
        } catch (final IOException e) {
            throw new IOException("cannot listen on " + address + ": " + e.getMessage(), e);
        }
    }
}
