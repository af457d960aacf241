package io.quorate.engine.internal.slot;

import io.quorate.time.Env;

/** Time stands still, so only a wake-up for now is ever due. */
public final class StillEnv implements Env {
    private static final long WALL_MS = 1_700_000_000_000L;

    private final Runnable onDue;

    public StillEnv(final Runnable onDue) {
        this.onDue = onDue;
    }

    @Override
    public long nowNs() {
        return 0;
    }

    @Override
    public long wallMs() {
        return WALL_MS;
    }

    @Override
    public long random() {
        return 1;
    }

    @Override
    public void wakeAt(final long atNs) {
        if (atNs <= 0) {
            onDue.run();
        }
    }

    @Override
    public void start(final Runnable onWake) {
        // The test plays the timer.
    }

    @Override
    public void close() {
        // The engine lives as long as the JVM.
    }
}
