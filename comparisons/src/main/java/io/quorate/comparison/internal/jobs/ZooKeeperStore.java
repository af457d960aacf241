package io.quorate.comparison.internal.jobs;

import java.nio.charset.StandardCharsets;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.recipes.locks.InterProcessMutex;
import org.apache.curator.retry.ExponentialBackoffRetry;
import org.apache.zookeeper.KeeperException;

/** Curator on ZooKeeper. A lock is Curator's {@link InterProcessMutex}. */
final class ZooKeeperStore implements BasicStore {
    private static final int FIRST_RETRY_MS = 1_000;
    private static final int RETRIES = 3;

    private final CuratorFramework client;

    ZooKeeperStore(final String servers) {
        client = CuratorFrameworkFactory.newClient(servers, new ExponentialBackoffRetry(FIRST_RETRY_MS, RETRIES));
        client.start();
    }

    /** It begins with a sync, since a server may otherwise miss a write that another client has finished. The two requests leave together. */
    @Override
    public String get(final String key) {
        return call(() -> {
            client.sync().forPath('/' + key);
            return new String(client.getData().forPath('/' + key), StandardCharsets.UTF_8);
        });
    }

    @Override
    public void put(final String key, final String value) {
        call(() -> client.setData().forPath('/' + key, value.getBytes(StandardCharsets.UTF_8)));
    }

    @Override
    public void create(final String key, final String value) {
        claim(key, value);
    }

    @Override
    public boolean claim(final String key, final String value) {
        return call(() -> {
            try {
                client.create().forPath('/' + key, value.getBytes(StandardCharsets.UTF_8));
                return true;
            } catch (final KeeperException.NodeExistsException e) {
                return false;
            }
        });
    }

    /** The key exists, so Curator need not create the parent of the lock first. */
    @Override
    public boolean lockAndUnlock(final String key) {
        return call(() -> {
            final InterProcessMutex mutex = new InterProcessMutex(client, '/' + key);
            final boolean isHeld = mutex.acquire(0, TimeUnit.SECONDS);
            if (isHeld) {
                mutex.release();
            }
            return isHeld;
        });
    }

    private static <T> T call(final Callable<T> request) {
        try {
            return request.call();
        } catch (final Exception e) {
            throw new IllegalStateException(e);
        }
    }

    @Override
    public void close() {
        client.close();
    }
}
