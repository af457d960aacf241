package io.quorate.near;

import io.quorate.engine.internal.local.Reading;
import io.quorate.engine.internal.slot.WaitingCaller;
import io.quorate.error.NoNodesException;
import io.quorate.error.OverloadedException;
import io.quorate.time.Env;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * One caller's need for the present state of a key. It starts a get, or shares a running one.
 *
 * <p><b>Threads.</b> One at a time.
 */
final class KeyLoad<R> {
    final byte[] key;

    private final EntryTable<R> table;
    private final Env env;
    private final Object name;

    /** For a refresh in the background: the entry that is served until it succeeds. */
    private @Nullable NearEntry<R> served;

    private volatile EntryTable.@Nullable Claim<R> claim;
    private @Nullable Throwable error;
    private boolean isCounted;
    private boolean hasJoined;
    private long claimedNs;
    private long claimedMs;

    KeyLoad(final EntryTable<R> table, final Env env, final Object name, final byte[] key) {
        this.table = table;
        this.env = env;
        this.name = name;
        this.key = key;
    }

    static <R> KeyLoad<R> replacing(
            final NearEntry<R> served, final EntryTable<R> table, final Env env, final Object name) {
        final KeyLoad<R> load = new KeyLoad<>(table, env, name, served.key);
        load.served = served;
        return load;
    }

    boolean isRefresh() {
        return served != null;
    }

    /** Returns whether its caller has to start the get. */
    boolean tryClaim() {
        final EntryTable.Claim<R> next =
                served == null ? table.claim(name, key) : new EntryTable.Claim<>(table.newEntry(key), true);
        claim = next;
        if (served != null) {
            next.entry().copy.follow(served.copy);
        }
        if (!next.isNew()) {
            hasJoined = true;
            claimedNs = env.nowNs();
            claimedMs = env.wallMs();
        } else if (!isCounted) {
            isCounted = true;
            table.countLoad();
        }
        return next.isNew();
    }

    void release() {
        final NearEntry<R> entry = entry();
        claim = null;
        table.release(name, entry);
    }

    /** Without a batch. */
    KeyLoad<R> start(final @Nullable WaitingCaller caller, final long timeoutNs) {
        if (tryClaim()) {
            table.read(name, entry(), caller, timeoutNs);
        }
        return this;
    }

    /** Runs a task at its end. Unless it {@code isBlocked}, the task may run user code. */
    void onEnd(final boolean isBlocked, final long timeoutNs, final Runnable task) {
        entry().onEnd(isBlocked, () -> {
            if (isOwner() || !entry().copy.mayHaveExpired(claimedNs, claimedMs)) {
                task.run();
            } else {
                // The shared get began before the value's expiry, and this call after it. The next get begins later.
                entry().copy.drop();
                start(null, Math.max(1, claimedNs + timeoutNs - env.nowNs()))
                        .entry()
                        .onEnd(isBlocked, task);
            }
        });
    }

    /** After its end: prepares a repeat if it has shared a get that the client has refused. A blocked caller would have waited instead. */
    boolean tryReset() {
        final Throwable cause = hasJoined ? entry().error() : null;
        if (!(cause instanceof OverloadedException || cause instanceof NoNodesException)) {
            return false;
        }
        hasJoined = false;
        claim = null;
        error = null;
        return true;
    }

    private boolean isOwner() {
        final EntryTable.Claim<R> present = claim;
        return present != null && present.isNew();
    }

    void succeed(final Reading reading) {
        final NearEntry<R> entry = entry();
        table.succeed(name, served == null ? entry : served, entry, reading.applyTo(entry.copy));
    }

    void fail(final Throwable cause) {
        final EntryTable.Claim<R> present = claim;
        error = cause;
        if (present != null && present.isNew()) {
            table.fail(name, present.entry(), cause);
        }
    }

    NearEntry<R> entry() {
        return Objects.requireNonNull(claim).entry();
    }

    /** After its end. Throws its error. */
    NearEntry<R> result() {
        final Throwable cause = error == null ? entry().error() : error;
        if (cause instanceof Error fatal) {
            throw fatal;
        }
        if (cause != null) {
            throw (RuntimeException) cause;
        }
        return entry();
    }
}
