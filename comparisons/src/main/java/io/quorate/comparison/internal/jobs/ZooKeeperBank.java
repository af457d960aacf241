package io.quorate.comparison.internal.jobs;

import java.io.IOException;
import java.net.URI;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.OpResult;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.client.FourLetterWordMain;
import org.apache.zookeeper.common.X509Exception;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;

/** One {@code multi} reads both accounts, and a second writes them if their versions are the same. */
final class ZooKeeperBank implements Bank {
    private static final int SESSION_MS = 30_000;

    /** All five permissions for anybody. ZooKeeper's own constant has an annotation that its jar lacks, and it refuses {@code List.of}. */
    private static final List<ACL> OPEN = Collections.singletonList(new ACL(0b11111, new Id("world", "anyone")));

    private final ZooKeeper client;

    ZooKeeperBank(final String server) throws IOException {
        client = new ZooKeeper(server, SESSION_MS, event -> {});
    }

    /** Waits for the election. */
    static String leaderOf(final List<String> servers) throws IOException, InterruptedException {
        final long beganNs = System.nanoTime();
        while (System.nanoTime() - beganNs < TimeUnit.MILLISECONDS.toNanos(SESSION_MS)) {
            for (final String server : servers) {
                final URI address = URI.create("//" + server);
                try {
                    if (FourLetterWordMain.send4LetterWord(address.getHost(), address.getPort(), "srvr")
                            .contains("Mode: leader")) {
                        return server;
                    }
                } catch (final X509Exception.SSLContextException e) {
                    throw new IOException(e);
                }
            }
            TimeUnit.SECONDS.sleep(1);
        }
        throw new IOException("ZooKeeper has no leader after " + SESSION_MS + " ms");
    }

    @Override
    public void open(final String account) throws KeeperException, InterruptedException {
        client.create('/' + account, Bank.bytesOf(0), OPEN, CreateMode.PERSISTENT);
    }

    @Override
    public boolean tryTransfer(final String from, final String to) throws KeeperException, InterruptedException {
        final List<OpResult> both = client.multi(List.of(Op.getData('/' + from), Op.getData('/' + to)));
        try {
            client.multi(List.of(add(from, both.get(0), -1), add(to, both.get(1), 1)));
            return true;
        } catch (final KeeperException.BadVersionException e) {
            return false;
        }
    }

    private static Op add(final String account, final OpResult read, final long amount) {
        final OpResult.GetDataResult found = (OpResult.GetDataResult) read;
        return Op.setData(
                '/' + account,
                Bank.bytesOf(Bank.balanceOf(found.getData()) + amount),
                found.getStat().getVersion());
    }

    @Override
    public void close() {
        try {
            client.close();
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
