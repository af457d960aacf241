package io.quorate;

import io.quorate.call.internal.Calls;
import io.quorate.scan.internal.CursorWalk;
import io.quorate.scan.internal.ScanCursor;
import io.quorate.scan.internal.ScanQuery;
import io.quorate.scan.internal.TokenSpan;
import io.quorate.scan.internal.Walk;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Which part of a scan to read, and how.
 *
 * <p><b>Threads.</b> Immutable.
 *
 * @since 0.10.0
 */
public final class ScanOptions {
    /** All keys, from the start, with their values. */
    public static final ScanOptions DEFAULT = new ScanOptions(TokenSpan.ALL, null, true, null);

    private final TokenSpan part;
    private final @Nullable ScanCursor after;
    private final boolean wantsValues;
    private final @Nullable CallOptions callOptions;

    private ScanOptions(
            final TokenSpan part,
            final @Nullable ScanCursor after,
            final boolean wantsValues,
            final @Nullable CallOptions callOptions) {
        this.part = part;
        this.after = after;
        this.wantsValues = wantsValues;
        this.callOptions = callOptions;
    }

    /**
     * Returns a copy that goes on behind a page. Any client of the cluster may do that, at any later time.
     *
     * @param cursor the {@link ScanPage#cursor()} of a scan with the same prefix, part and kind of key, or else the scan throws an {@link IllegalArgumentException}; null for the start
     * @return the changed copy
     * @throws IllegalArgumentException if it is no cursor
     */
    public ScanOptions after(final @Nullable String cursor) {
        return new ScanOptions(part, cursor == null ? null : ScanCursor.parse(cursor), wantsValues, callOptions);
    }

    /**
     * Returns a copy that reads only one of several parts of about equal size. Each key is in exactly one, whatever the members are.
     *
     * @param index 0 to {@code count - 1}
     * @param count the number of parts
     * @return the changed copy
     * @throws IllegalArgumentException if there is no such part
     */
    public ScanOptions part(final int index, final int count) {
        return new ScanOptions(TokenSpan.ofPart(index, count), after, wantsValues, callOptions);
    }

    /** {@return a copy whose entries have no values, so that the nodes need not send them} */
    public ScanOptions keysOnly() {
        return new ScanOptions(part, after, false, callOptions);
    }

    /**
     * Returns a copy with other options for each page. The timeout holds for the page, and for each get that it may need, from their start.
     *
     * @param options the timeout, and the executor of futures
     * @return the changed copy
     */
    public ScanOptions with(final CallOptions options) {
        return new ScanOptions(part, after, wantsValues, Objects.requireNonNull(options, "options"));
    }

    Walk start(final Calls calls, final ScanQuery query) {
        return new CursorWalk(calls, query, part, after);
    }

    boolean wantsValues() {
        return wantsValues;
    }

    CallOptions callOptionsOr(final CallOptions usual) {
        return callOptions == null ? usual : callOptions;
    }
}
