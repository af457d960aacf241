package io.quorate.engine.internal.local;

import io.quorate.engine.OperationView;
import io.quorate.engine.internal.feed.Copy;
import io.quorate.error.QuorateException;
import io.quorate.quorum.internal.atomic.Entry;
import io.quorate.quorum.internal.atomic.Verdict;
import io.quorate.time.Env;
import io.quorate.transport.AtomicStates;
import io.quorate.version.Version;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;

/**
 * The result of a get, with what its {@link Copy} has to know.
 *
 * @param version that of the record
 * @param expiresNs when the value may expire at the earliest; empty if never
 */
public record Reading(KeyState state, Version version, OptionalLong expiresNs) {

    /** Any later expiry could overflow in nanoseconds. */
    private static final long LONGEST_LIFE_MS = TimeUnit.DAYS.toMillis(365);

    /** Throws the get's error. */
    public static Reading of(final OperationView view) {
        final QuorateException error = view.error();
        if (error != null) {
            throw error;
        }
        final byte[] value = new byte[view.valueLength()];
        view.bytes().get(view.valueOffset(), value);
        final Version version = new Version(view.timestamp(), view.writerId());
        final KeyState state = new KeyState(
                view.exists() ? value : null,
                view.exists() || !version.equals(Version.NONE) ? version : null,
                view.confirmed(),
                AtomicStates.NEVER);
        return new Reading(state, version, OptionalLong.empty());
    }

    public static Reading of(final Verdict verdict, final Env env) {
        final Entry entry = verdict.after();
        final KeyState state = entry == null
                ? new KeyState(null, null, true, AtomicStates.NEVER)
                : new KeyState(entry.value(), entry.version(), true, entry.expiresAtMs());
        final long nowNs = env.nowNs();
        final long leftMs = state.expiresAtMs() - verdict.found().clocks().latestMs(nowNs);
        return new Reading(
                state,
                verdict.found().version(),
                state.expiresAtMs() == AtomicStates.NEVER
                        ? OptionalLong.empty()
                        : OptionalLong.of(nowNs + TimeUnit.MILLISECONDS.toNanos(Math.min(leftMs, LONGEST_LIFE_MS))));
    }

    /** Returns the state, which others may see only after this. */
    public KeyState applyTo(final Copy copy) {
        copy.onResult(version, expiresNs);
        return state;
    }
}
