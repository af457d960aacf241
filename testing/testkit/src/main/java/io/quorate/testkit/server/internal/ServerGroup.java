package io.quorate.testkit.server.internal;

import io.quorate.testkit.contract.target.TargetServer;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The members of a cluster, as one server. They start at the same time, since some serve only once they have found each other.
 *
 * <p><b>Threads.</b> One.
 */
public final class ServerGroup implements TargetServer {

    private final List<TargetServer> members;

    private ServerGroup(final List<TargetServer> members) {
        this.members = members;
    }

    /**
     * Starts a cluster.
     *
     * @param starts starts one member each, and returns when it serves
     * @return the cluster, to be closed by the caller
     * @throws IOException if a member does not start; no other is left running then
     * @throws InterruptedException if the thread is interrupted
     */
    public static ServerGroup start(final List<Callable<TargetServer>> starts)
            throws IOException, InterruptedException {
        final AtomicReferenceArray<@Nullable TargetServer> started = new AtomicReferenceArray<>(starts.size());
        boolean ok = false;
        try {
            atOnce(IntStream.range(0, starts.size())
                    .<Callable<Boolean>>mapToObj(i -> () -> {
                        started.set(i, starts.get(i).call());
                        return true;
                    })
                    .toList());
            ok = true;
            return new ServerGroup(IntStream.range(0, starts.size())
                    .<TargetServer>mapToObj(started::get)
                    .toList());
        } finally {
            for (int i = 0; i < starts.size(); i++) {
                final TargetServer server = started.get(i);
                if (!ok && server != null) {
                    server.close();
                }
            }
        }
    }

    /**
     * A member.
     *
     * @param index from 0
     * @return the member
     */
    public TargetServer member(final int index) {
        return members.get(index);
    }

    @Override
    public List<String> addresses() {
        return members.stream().flatMap(member -> member.addresses().stream()).toList();
    }

    @Override
    public void kill() throws IOException, InterruptedException {
        for (final TargetServer member : members) {
            member.kill();
        }
    }

    @Override
    public void restart() throws IOException, InterruptedException {
        atOnce(members.stream()
                .<Callable<Boolean>>map(member -> () -> {
                    member.restart();
                    return true;
                })
                .toList());
    }

    @Override
    public void pause() throws IOException, InterruptedException {
        for (final TargetServer member : members) {
            member.pause();
        }
    }

    @Override
    public void resume() throws IOException, InterruptedException {
        for (final TargetServer member : members) {
            member.resume();
        }
    }

    @Override
    public void close() {
        members.forEach(TargetServer::close);
    }

    private static void atOnce(final List<Callable<Boolean>> tasks) throws IOException, InterruptedException {
        final ExecutorService threads = Executors.newFixedThreadPool(tasks.size());
        try {
            for (final Future<Boolean> end : threads.invokeAll(tasks)) {
                end.get();
            }
        } catch (final ExecutionException e) {
            throw new IOException("a member did not start: " + e.getCause(), e);
        } finally {
            threads.shutdownNow();
        }
    }
}
