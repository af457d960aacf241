package io.quorate.etcd.internal;

import static io.quorate.etcd.internal.EtcdCalls.LIMIT;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assumptions.abort;

import io.grpc.Server;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.quorate.internal.net.Hosts;
import io.quorate.testkit.internal.Poll;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Any gRPC server will do to be connected to. */
class EtcdAddressesTest {
    private final List<Server> servers = new ArrayList<>();

    @AfterEach
    void stop() {
        servers.forEach(Server::shutdownNow);
    }

    @Test
    void shouldConnectWhenTheAddressIsIpv6() {
        try (EtcdClient client = client("[::1]:" + serve("::1"), Hosts.SYSTEM)) {
            assertDoesNotThrow(() -> client.connect(LIMIT));
        }
    }

    @Test
    void shouldConnectWhenOnlyTheLastAddressOfANameWithAnUnderscoreServes() throws Exception {
        final List<InetAddress> addresses = List.of(address("127.0.0.2"), address("127.0.0.1"));
        try (EtcdClient client = client("etcd_1:" + serve("127.0.0.1"), new Hosts(name -> addresses))) {
            assertDoesNotThrow(() -> client.connect(LIMIT));
        }
    }

    @Test
    void shouldConnectWhenTheMemberHasLeftTheAddressThatJavaRemembers() throws Exception {
        final InetAddress old = address("127.0.0.2");
        final InetAddress current = address("127.0.0.1");
        final Hosts hosts = new Hosts(name -> List.of(name.equals("member_1") ? old : current));
        try (EtcdClient client = client("member_1:" + serve("127.0.0.1"), hosts)) {
            Poll.until("the member is found", () -> {
                try {
                    client.connect(LIMIT);
                    return true;
                } catch (final EtcdException e) {
                    return false;
                }
            });
        }
    }

    @Test
    void shouldTakeTheUsualPortWhenThereIsNone() {
        assertEquals("etcd_1:2379", Endpoint.parse("etcd_1").authority());
        assertEquals("[fe80::1]:2379", Endpoint.parse("[fe80::1%eth0]").authority());
    }

    @Test
    void shouldShowNoPasswordWhenAnAddressIsMalformed() {
        final String message = assertThrows(IllegalArgumentException.class, () -> Endpoint.parse("root:s3cret@a:1"))
                .getMessage();
        assertFalse(message.contains("s3cret"), message);
    }

    private int serve(final String host) {
        try {
            final Server server = NettyServerBuilder.forAddress(new InetSocketAddress(host, 0))
                    .build()
                    .start();
            servers.add(server);
            return server.getPort();
        } catch (final IOException e) {
            return abort("this machine cannot listen on " + host);
        }
    }

    private static InetAddress address(final String literal) throws IOException {
        return InetAddress.getAllByName(literal)[0];
    }

    private static EtcdClient client(final String server, final Hosts hosts) {
        return new EtcdClient(new EtcdOptions(List.of(server), null, null, null, null), EtcdListener.NONE, hosts);
    }
}
