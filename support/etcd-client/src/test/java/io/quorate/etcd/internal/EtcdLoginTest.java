package io.quorate.etcd.internal;

import static io.quorate.etcd.internal.EtcdCalls.LIMIT;
import static io.quorate.etcd.internal.EtcdCalls.OK;
import static io.quorate.etcd.internal.EtcdCalls.connect;
import static io.quorate.etcd.internal.EtcdCalls.get;
import static io.quorate.etcd.internal.EtcdCalls.put;
import static io.quorate.etcd.internal.EtcdCalls.send;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.quorate.etcd.internal.rpc.KVGrpc;
import io.quorate.etcd.internal.rpc.RangeRequest;
import io.quorate.internal.net.Hosts;
import io.quorate.testkit.internal.Poll;
import io.quorate.testkit.server.internal.EtcdServers;
import io.quorate.testkit.server.internal.ServerGroup;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class EtcdLoginTest {
    private static final String PASSWORD = "pa55word";
    private static final String CHEAP = "--bcrypt-cost=4";

    @TempDir
    private Path folder;

    @BeforeEach
    void needEtcd() {
        assumeTrue(EtcdServers.isInstalled(), EtcdServers.MISSING);
    }

    @Test
    void shouldKeepWorkingWhenAuthenticationIsTurnedOnAndThePasswordChanges() throws Exception {
        final Path file = Files.writeString(folder.resolve("password"), "\ufeff" + PASSWORD + " \r\n");
        try (ServerGroup servers = EtcdServers.start(1, folder, "http", CHEAP);
                EtcdClient client = connect(new EtcdOptions(servers.addresses(), "root", null, null, file));
                EtcdClient load = connect(new EtcdOptions(servers.addresses(), "root", null, null, file))) {
            final String address = servers.addresses().get(0);
            put(client, "first");

            EtcdServers.requirePassword(address, PASSWORD);
            assertEquals("first", get(client));
            Poll.until("it logs in", () -> send(load, LIMIT).equals(OK));

            final String token = EtcdServers.call(
                            address, "auth/authenticate", "{\"name\":\"root\",\"password\":\"" + PASSWORD + "\"}", "")
                    .replaceFirst(".*\"token\":\"([^\"]+)\".*", "$1");
            EtcdServers.call(address, "auth/user/changepw", "{\"name\":\"root\",\"password\":\"n3w\"}", token);
            final EtcdException refused = assertThrows(EtcdException.class, () -> get(client));
            assertEquals(EtcdFailure.REFUSED, refused.failure());
            assertTrue(refused.getMessage().contains("refused user root"), refused.getMessage());
            assertFalse(refused.getMessage().contains(PASSWORD), refused.getMessage());
            assertTrue(send(load, LIMIT).startsWith("REFUSED"));

            Files.writeString(file, "n3w\n");
            assertEquals("sent", get(client));
            Poll.until("it logs in again", () -> send(load, LIMIT).equals(OK));
        }
    }

    @Test
    @Tag("full")
    void shouldLogInAgainWhenEtcdWasReplacedByOneWithAShorterLog() throws Exception {
        try (ServerGroup servers = EtcdServers.start(1, folder, "http", CHEAP)) {
            final String address = servers.addresses().get(0);
            try (EtcdClient anybody = connect(new EtcdOptions(servers.addresses(), null, null, null, null))) {
                for (int i = 0; i < 30; i++) {
                    put(anybody, "old");
                }
            }
            EtcdServers.requirePassword(address, PASSWORD);
            try (EtcdClient client = connect(new EtcdOptions(servers.addresses(), "root", PASSWORD, null, null))) {
                servers.kill();
                Files.move(folder.resolve("m0"), folder.resolve("lost"));
                servers.restart();
                EtcdServers.requirePassword(address, PASSWORD);

                Poll.until("it connects", () -> {
                    try {
                        return put(client, "new") > 0;
                    } catch (final EtcdException e) {
                        assertEquals(EtcdFailure.NOT_SENT, e.failure(), e.getMessage());
                        return false;
                    }
                });
                assertEquals("new", get(client));
            }
        }
    }

    @Test
    void shouldRenewATokenUnaskedWhenHalfOfItsLifeIsOver() throws Exception {
        final Path key = Files.writeString(folder.resolve("key"), "a key that signs tokens");
        try (ServerGroup servers = EtcdServers.start(
                1, folder, "http", CHEAP, "--auth-token=jwt,sign-method=HS256,ttl=5s,priv-key=" + key)) {
            EtcdServers.requirePassword(servers.addresses().get(0), PASSWORD);
            final EtcdOptions options = new EtcdOptions(servers.addresses(), "root", PASSWORD, null, null);
            final Members members = new Members(options, Hosts.SYSTEM, EtcdListener.NONE);
            final Login login = new Login(options, members);
            try {
                members.connect(LIMIT.toNanos());
                final String first =
                        login.awaitToken(System.nanoTime() + LIMIT.toNanos()).text();
                final long lifeMs = Jwt.lifeMs(first, System.currentTimeMillis());
                assertTrue(lifeMs <= TimeUnit.SECONDS.toMillis(5), lifeMs + " ms");

                Poll.until(
                        "it has a new token", () -> !first.equals(login.token().text()));
            } finally {
                members.close();
                login.close();
            }
        }
    }

    @Test
    void shouldDoubtATokenWhenARequestWithItTimesOut() throws Exception {
        try (ServerGroup servers = EtcdServers.start(1, folder, "http", CHEAP)) {
            EtcdServers.requirePassword(servers.addresses().get(0), PASSWORD);
            final Path file = Files.writeString(folder.resolve("password"), PASSWORD);
            try (EtcdClient client = connect(new EtcdOptions(servers.addresses(), "root", null, null, file))) {
                servers.pause();
                assertThrows(
                        EtcdException.class,
                        () -> client.ask(
                                KVGrpc.getRangeMethod(), RangeRequest.getDefaultInstance(), Duration.ofMillis(100)));
                servers.resume();
                Files.delete(file);

                final String message =
                        assertThrows(EtcdException.class, () -> get(client)).getMessage();
                assertTrue(message.contains("cannot log in") && message.contains(file.toString()), message);
            }
        }
    }
}
