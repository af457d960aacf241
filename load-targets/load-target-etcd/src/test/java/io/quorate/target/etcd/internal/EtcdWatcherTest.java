package io.quorate.target.etcd.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.quorate.target.ServerSpace;
import io.quorate.target.Target;
import io.quorate.testkit.internal.Ports;
import io.quorate.testkit.server.internal.EtcdServers;
import io.quorate.testkit.server.internal.ServerGroup;
import io.quorate.testkit.server.internal.TargetConfigs;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
@Tag("full")
class EtcdWatcherTest {
    private static final long QUOTA_BYTES = 20_000_000;

    private final ExecutorService threads = Executors.newCachedThreadPool();

    @AfterEach
    void stop() {
        threads.shutdownNow();
    }

    @Test
    void shouldKnowTheSpaceWhenEtcdRefusesToTellItsStatus(@TempDir final Path folder) throws Exception {
        assumeTrue(EtcdServers.isInstalled(), EtcdServers.MISSING);
        try (ServerGroup etcd = EtcdServers.start(1, folder, "http", "--quota-backend-bytes=" + QUOTA_BYTES);
                ServerSocket relay = new ServerSocket(Ports.take(), 0, InetAddress.getLoopbackAddress())) {
            final int port = Integer.parseInt(etcd.addresses().get(0).replaceFirst(".*:", ""));
            final Future<?> unused = threads.submit(() -> relay(relay, port));
            final List<String> servers = List.of("127.0.0.1:" + relay.getLocalPort());
            try (Target target =
                    new EtcdTargetProvider().create(TargetConfigs.of("etcd", servers, Map.of(), null, null))) {
                target.connect();

                final List<ServerSpace> space = target.space();

                assertTrue(target.facts().get("version").startsWith("unknown"), target.facts()::toString);
                assertEquals(servers, space.stream().map(ServerSpace::server).toList());
                final long free = space.get(0).freeBytes();
                assertTrue(free > QUOTA_BYTES / 4 && free < QUOTA_BYTES / 2, space::toString);
            }
        }
    }

    private int relay(final ServerSocket relay, final int port) throws IOException {
        while (!relay.isClosed()) {
            final Socket client = relay.accept();
            final Socket server = new Socket(InetAddress.getLoopbackAddress(), port);
            final Future<?> unusedThere = threads.submit(() -> pass(client, server));
            final Future<?> unusedBack = threads.submit(() -> pass(server, client));
        }
        return 0;
    }

    /** It misspells the method, so that every release refuses it. */
    private static int pass(final Socket from, final Socket to) throws IOException {
        try (from;
                to) {
            final byte[] buffer = new byte[1 << 16];
            for (int length = from.getInputStream().read(buffer);
                    length > 0;
                    length = from.getInputStream().read(buffer)) {
                to.getOutputStream()
                        .write(new String(buffer, 0, length, StandardCharsets.ISO_8859_1)
                                .replace("Maintenance/Status", "Maintenance/Secret")
                                .getBytes(StandardCharsets.ISO_8859_1));
            }
        }
        return 0;
    }
}
