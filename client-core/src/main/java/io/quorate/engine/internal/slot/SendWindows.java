package io.quorate.engine.internal.slot;

import io.quorate.engine.internal.window.AdaptiveLimit;
import io.quorate.engine.internal.window.KeySizes;
import io.quorate.engine.internal.window.SizeClass;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The send windows of plain keys: one for each {@link SizeClass}. A client with a fixed window uses only that of small values.
 *
 * <p><b>Threads.</b> Thread-safe. <b>Allocation.</b> None.
 */
public final class SendWindows {
    private final boolean isAdaptive;
    private final SendWindow small;
    private final SendWindow large;
    private final KeySizes sizes = new KeySizes();
    private final AtomicLong largeCount = new AtomicLong();

    public SendWindows(final SendWindow.Client client, final AdaptiveLimit.Settings settings, final long nowNs) {
        this.isAdaptive = settings.isAdaptive();
        this.small =
                new SendWindow(client, SizeClass.SMALL, () -> client.endedCount() - largeCount.get(), settings, nowNs);
        this.large = new SendWindow(client, SizeClass.LARGE, this::largeEndedCount, settings, nowNs);
        large.limit().takeDistanceFrom(small.limit());
    }

    private long largeEndedCount() {
        return largeCount.get() - large.inFlight();
    }

    public SendWindow of(final SizeClass size) {
        return size == SizeClass.LARGE && isAdaptive ? large : small;
    }

    public KeySizes sizes() {
        return sizes;
    }

    /** Counts an operation in the window of large values, whether it will be sent or not. */
    public void onLargeBegun() {
        largeCount.incrementAndGet();
    }

    public long largeCount() {
        return largeCount.get();
    }

    /** Admits no more waiters. */
    public void close() {
        small.close();
        large.close();
    }
}
