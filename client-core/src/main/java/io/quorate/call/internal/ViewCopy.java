package io.quorate.call.internal;

import io.quorate.engine.OperationView;
import io.quorate.error.QuorateException;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * A copy of a decided operation that outlives its flyweight, for callbacks on an executor.
 *
 * <p><b>Threads.</b> Immutable.
 *
 * @param error the error, or null
 * @param exists whether there is a value
 * @param timestamp first half of the version
 * @param writerId second half of the version
 * @param confirmed whether enough replicas hold a get's result
 * @param previousKnown whether the previous state is known
 * @param previousTimestamp first half of the previous version
 * @param previousWriterId second half of the previous version
 * @param superseded whether a replica held a newer version
 * @param bytes buffer with the value, starting at index 0
 * @param valueLength length of the value in bytes
 */
public record ViewCopy(
        @Nullable QuorateException error,
        boolean exists,
        long timestamp,
        long writerId,
        boolean confirmed,
        boolean previousKnown,
        long previousTimestamp,
        long previousWriterId,
        boolean superseded,
        ByteBuffer bytes,
        int valueLength)
        implements OperationView {

    private static final ByteBuffer NOTHING = ByteBuffer.wrap(Values.EMPTY);

    /**
     * Copies a view.
     *
     * @param view the view; valid only during the call
     * @return the copy
     */
    public static ViewCopy of(final OperationView view) {
        final QuorateException error = view.error();
        if (error != null) {
            return ofError(error);
        }
        return new ViewCopy(
                null,
                view.exists(),
                view.timestamp(),
                view.writerId(),
                view.confirmed(),
                view.previousKnown(),
                view.previousTimestamp(),
                view.previousWriterId(),
                view.superseded(),
                ByteBuffer.wrap(Values.copyOf(view)),
                view.valueLength());
    }

    /**
     * {@return the view of a failed operation}
     *
     * @param error its error
     */
    public static ViewCopy ofError(final QuorateException error) {
        return new ViewCopy(error, false, 0, 0, false, false, 0, 0, false, NOTHING, 0);
    }

    @Override
    public int valueOffset() {
        return 0;
    }
}
