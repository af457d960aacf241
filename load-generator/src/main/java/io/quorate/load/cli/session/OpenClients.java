package io.quorate.load.cli.session;

import io.quorate.load.cli.program.CommandFailure;
import io.quorate.load.cli.program.ExitCode;
import io.quorate.target.Target;
import io.quorate.target.TargetException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/** The connected clients of one target. The first owns what was started for them, and does all work beside the load. */
final class OpenClients implements AutoCloseable {
    private final List<Target> all = new ArrayList<>();

    private OpenClients(final Target first) {
        all.add(first);
    }

    /** Connects more clients until there are so many. A failure closes all, also the first. */
    static OpenClients beside(final Target first, final int count, final Supplier<Target> another)
            throws InterruptedException {
        final OpenClients clients = new OpenClients(first);
        boolean areConnected = false;
        try {
            while (clients.all.size() < count) {
                final Target next = another.get();
                clients.all.add(next);
                if (!next.equals(first)) {
                    next.connect();
                }
            }
            areConnected = true;
            return clients;
        } catch (final TargetException e) {
            throw new CommandFailure(
                    ExitCode.CANNOT_CONNECT,
                    "client " + clients.all.size() + " of --clients=" + count + " could not connect: " + e.getMessage()
                            + "; lower --clients, or let the servers take more connections",
                    e);
        } finally {
            if (!areConnected) {
                clients.close();
            }
        }
    }

    List<Target> all() {
        return List.copyOf(all);
    }

    @Override
    public void close() {
        try {
            all.subList(1, all.size()).forEach(Target::close);
        } finally {
            all.get(0).close();
        }
    }
}
