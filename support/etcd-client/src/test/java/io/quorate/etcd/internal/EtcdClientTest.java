package io.quorate.etcd.internal;

import static io.quorate.etcd.internal.EtcdCalls.KEY;
import static io.quorate.etcd.internal.EtcdCalls.LIMIT;
import static io.quorate.etcd.internal.EtcdCalls.connect;
import static io.quorate.etcd.internal.EtcdCalls.get;
import static io.quorate.etcd.internal.EtcdCalls.put;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.protobuf.ByteString;
import io.quorate.etcd.internal.rpc.Compare;
import io.quorate.etcd.internal.rpc.Event;
import io.quorate.etcd.internal.rpc.KVGrpc;
import io.quorate.etcd.internal.rpc.PutRequest;
import io.quorate.etcd.internal.rpc.RequestOp;
import io.quorate.etcd.internal.rpc.TxnRequest;
import io.quorate.etcd.internal.rpc.WatchCreateRequest;
import io.quorate.testkit.server.internal.EtcdServers;
import io.quorate.testkit.server.internal.ServerGroup;
import io.quorate.testkit.server.internal.TestAuthority;
import io.quorate.testkit.server.internal.TestCertificate;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class EtcdClientTest {

    @TempDir
    private Path folder;

    @BeforeEach
    void needEtcd() {
        assumeTrue(EtcdServers.isInstalled(), EtcdServers.MISSING);
    }

    @Test
    void shouldLetOnlyOneWriteAfterTheSameRevision() throws Exception {
        try (ServerGroup servers = EtcdServers.start(1, folder, "http");
                EtcdClient client = connect(new EtcdOptions(servers.addresses(), null, null, null, null))) {
            final long revision = put(client, "first");

            assertTrue(replace(client, revision, "second"));
            assertFalse(replace(client, revision, "third"));

            assertEquals("second", get(client));
        }
    }

    @Test
    void shouldTellOfChangesSinceARevisionAndOfTheEnd() throws Exception {
        try (ServerGroup servers = EtcdServers.start(1, folder, "http");
                EtcdClient client = connect(new EtcdOptions(servers.addresses(), null, null, null, null))) {
            final long revision = put(client, "first");
            put(client, "second");
            final BlockingQueue<String> heard = new LinkedBlockingQueue<>();

            client.watch(
                    WatchCreateRequest.newBuilder()
                            .setKey(KEY)
                            .setStartRevision(revision + 1)
                            .build(),
                    new EtcdWatchListener() {
                        @Override
                        public void onEvents(final List<Event> events, final long newRevision) {
                            events.forEach(
                                    event -> heard.add(event.getKv().getValue().toStringUtf8()));
                        }

                        @Override
                        public void onEnd(final String cause) {
                            heard.add("end");
                        }
                    });

            assertEquals("second", heard.poll(20, TimeUnit.SECONDS));
            put(client, "third");
            assertEquals("third", heard.poll(20, TimeUnit.SECONDS));
            servers.member(0).kill();
            assertEquals("end", heard.poll(20, TimeUnit.SECONDS));
        }
    }

    @Test
    @Tag("full")
    void shouldConnectByTlsOnlyToAServerThatItTrusts() throws Exception {
        final TestAuthority authority = TestAuthority.in(folder);
        final TestCertificate certificate = authority.issue(Duration.ofDays(2), "127.0.0.1");
        final Path both = Files.writeString(
                folder.resolve("both.pem"),
                "\ufeff" + Files.readString(certificate.certificate()) + Files.readString(certificate.key()));
        final EtcdOptions.Tls tls = new EtcdOptions.Tls(authority.certificate(), both, both);
        final EtcdOptions.Tls empty = new EtcdOptions.Tls(Files.createFile(folder.resolve("empty.pem")), null, null);
        assertThrows(IllegalArgumentException.class, () -> new EtcdCredentials(empty));
        final EtcdOptions.Tls mismatched = new EtcdOptions.Tls(null, authority.certificate(), certificate.key());
        assertThrows(IllegalArgumentException.class, () -> new EtcdCredentials(mismatched));
        try (ServerGroup servers = EtcdServers.start(
                1,
                folder,
                "https",
                "--cert-file=" + certificate.certificate(),
                "--key-file=" + certificate.key(),
                "--trusted-ca-file=" + authority.certificate(),
                "--client-cert-auth")) {
            try (EtcdClient client = connect(new EtcdOptions(servers.addresses(), null, null, tls, null))) {
                put(client, "secret");
                assertEquals("secret", get(client));
            }

            final EtcdOptions stranger =
                    new EtcdOptions(servers.addresses(), null, null, new EtcdOptions.Tls(null, null, null), null);
            assertThrows(EtcdException.class, () -> connect(stranger).close());
        }
    }

    private static boolean replace(final EtcdClient client, final long revision, final String value) throws Exception {
        final TxnRequest request = TxnRequest.newBuilder()
                .addCompare(Compare.newBuilder()
                        .setKey(KEY)
                        .setTarget(Compare.CompareTarget.MOD)
                        .setModRevision(revision))
                .addSuccess(RequestOp.newBuilder()
                        .setRequestPut(PutRequest.newBuilder().setKey(KEY).setValue(ByteString.copyFromUtf8(value))))
                .build();
        return client.ask(KVGrpc.getTxnMethod(), request, LIMIT).getSucceeded();
    }
}
