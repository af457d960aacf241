package io.quorate.monitor.internal;

import io.prometheus.metrics.exporter.httpserver.HTTPServer;
import io.quorate.node.internal.FileBudget;
import io.quorate.ring.internal.HostPort;
import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;

/** Starts Prometheus' own HTTP server, with a limit on its connections, so that they leave a store its file descriptors. */
public final class HttpServers {
    /** The JDK's server has no other setting for this. It reads it once, for all its servers in this JVM. */
    private static final String MAX_CONNECTIONS = "jdk.httpserver.maxConnections";

    static {
        if (System.getProperty(MAX_CONNECTIONS) == null) {
            System.setProperty(
                    MAX_CONNECTIONS, Integer.toString(FileBudget.ofThisProcess().metricsConnections()));
        }
    }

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
