package io.quorate.etcd.internal;

import static io.quorate.etcd.internal.EtcdCalls.LIMIT;
import static io.quorate.etcd.internal.EtcdCalls.OK;
import static io.quorate.etcd.internal.EtcdCalls.connect;
import static io.quorate.etcd.internal.EtcdCalls.get;
import static io.quorate.etcd.internal.EtcdCalls.put;
import static io.quorate.etcd.internal.EtcdCalls.send;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.quorate.etcd.internal.rpc.KVGrpc;
import io.quorate.etcd.internal.rpc.RangeRequest;
import io.quorate.etcd.internal.rpc.RequestOp;
import io.quorate.etcd.internal.rpc.TxnRequest;
import io.quorate.testkit.internal.Poll;
import io.quorate.testkit.server.internal.EtcdServers;
import io.quorate.testkit.server.internal.ServerGroup;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Members that are connected, but cannot serve. */
@Tag("slow")
class EtcdMembersTest {
    @TempDir
    private Path folder;

    @BeforeEach
    void needEtcd() {
        assumeTrue(EtcdServers.isInstalled(), EtcdServers.MISSING);
    }

    /** One of two members alone is as cut off as one of three. An etcd of its own stands for the majority. */
    @Test
    @Tag("full")
    void shouldUseAnotherMemberWhenOneIsCutOffOrFrozen() throws Exception {
        try (ServerGroup pair = EtcdServers.start(2, Files.createDirectory(folder.resolve("pair")), "http");
                ServerGroup majority = EtcdServers.start(1, folder, "http")) {
            final List<String> lonely = pair.member(0).addresses();
            final EtcdOptions both =
                    new EtcdOptions(List.of(lonely.get(0), majority.addresses().get(0)), null, null, null, null);
            try (EtcdClient alone = connect(new EtcdOptions(lonely, null, null, null, null));
                    EtcdClient writer = connect(both);
                    EtcdClient reader = connect(both);
                    EtcdClient load = connect(both)) {
                put(alone, "before");
                pair.member(1).kill();
                Poll.until("it has no leader", () -> send(alone, Duration.ofMillis(200))
                        .endsWith("no leader"));

                put(writer, "after");
                assertEquals("after", get(writer));

                int refused = 0;
                for (int i = 0; i < 10; i++) {
                    refused += send(load, LIMIT).equals(OK) ? 0 : 1;
                }
                assertEquals(1, refused);

                pair.member(0).pause();
                assertEquals("sent", get(reader));
                put(reader, "where the read was answered");
                pair.member(0).resume();

                pair.member(1).restart();
                put(alone, "untouched");
                Poll.until(
                        "the member is used again",
                        () -> send(load, LIMIT).equals(OK) && get(alone).equals("sent"));
            }
        }
    }

    @Test
    void shouldLeaveAPutInDoubtWhenEtcdIsFull() throws Exception {
        try (ServerGroup servers = EtcdServers.start(1, folder, "http", "--quota-backend-bytes=200000");
                EtcdClient client = connect(new EtcdOptions(servers.addresses(), null, null, null, null))) {
            final EtcdException full = assertThrows(EtcdException.class, () -> put(client, "x".repeat(300_000)));

            assertEquals(EtcdFailure.IN_DOUBT, full.failure());
            assertTrue(full.getMessage().contains("space exceeded"), full.getMessage());
        }
    }

    @Test
    void shouldTakeAReplyWhenItIsLargerThanTheUsualLimitOfGrpc() throws Exception {
        try (ServerGroup servers = EtcdServers.start(1, folder, "http");
                EtcdClient client = connect(new EtcdOptions(servers.addresses(), null, null, null, null))) {
            put(client, "x".repeat(1 << 20));
            final RequestOp read = RequestOp.newBuilder()
                    .setRequestRange(RangeRequest.newBuilder().setKey(EtcdCalls.KEY))
                    .build();
            final TxnRequest reads = TxnRequest.newBuilder()
                    .addAllSuccess(Collections.nCopies(5, read))
                    .build();

            assertTrue(client.ask(KVGrpc.getTxnMethod(), reads, LIMIT).getSerializedSize() > 5 << 20);
        }
    }
}
