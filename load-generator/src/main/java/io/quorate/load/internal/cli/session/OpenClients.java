package io.quorate.load.internal.cli.session;

import io.quorate.cli.support.internal.program.CommandFailure;
import io.quorate.cli.support.internal.program.ExitCode;
import io.quorate.target.Target;
import io.quorate.target.TargetException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** The connected clients of one target. The first owns what was started for them, and does all work beside the load. */
final class OpenClients implements AutoCloseable {
    private final List<Target> all = new ArrayList<>();
    private final int count;
    private final Supplier<Target> another;
    private Consumer<Target> onConnected = client -> {};

    OpenClients(final Target first, final int count, final Supplier<Target> another) {
        this.count = count;
        this.another = another;
        all.add(first);
    }

    /** With those that are not connected yet. */
    int count() {
        return count;
    }

    /** Connects the others. */
    void connectAll(final BooleanSupplier isInterrupted) throws InterruptedException {
        try {
            while (all.size() < count) {
                WriteGuard.throwIf(isInterrupted);
                final Target next = another.get();
                all.add(next);
                if (!next.equals(all.get(0))) {
                    next.connect();
                    onConnected.accept(next);
                }
            }
        } catch (final TargetException e) {
            throw new CommandFailure(
                    ExitCode.CANNOT_CONNECT,
                    "client " + all.size() + " of --clients=" + count + " could not connect: " + e.getMessage()
                            + "; lower --clients, or let the servers take more connections",
                    e);
        }
    }

    void forEach(final Consumer<Target> action) {
        all.forEach(action);
        onConnected = onConnected.andThen(action);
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
