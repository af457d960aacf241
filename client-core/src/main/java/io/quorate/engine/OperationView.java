package io.quorate.engine;

import io.quorate.error.QuorateException;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * The result of a decided operation: a flyweight owned by the engine.
 *
 * <p><b>Threads.</b> Valid only during the callback that receives it, on the calling thread.
 *
 * <p><b>Allocation.</b> None, except {@link #error()} of a failed operation.
 */
public interface OperationView {

    /**
     * The error of a failed operation.
     *
     * @return the error, or null if the operation succeeded
     */
    @Nullable
    QuorateException error();

    /**
     * Get: whether there is a value. Put or delete: whether there was one before. False if the operation failed.
     *
     * @return true if {@link #valueLength()} bytes are the value; a put or delete has them only if the call asked for the previous value
     */
    boolean exists();

    /**
     * Get: the version found, including a tombstone's. Put or delete: its own version.
     *
     * @return first half of the version, 0 if nothing was found
     */
    long timestamp();

    /**
     * See {@link #timestamp()}.
     *
     * @return second half of the version
     */
    long writerId();

    /**
     * Get: whether enough replicas hold the result that every later quorum read finds it or something newer.
     *
     * @return always true against Quorate nodes, except with {@link io.quorate.quorum.Consistency#EVENTUAL}
     */
    boolean confirmed();

    /**
     * Put or delete: whether the previous state is known.
     *
     * @return false if a counted replica cannot report it
     */
    boolean previousKnown();

    /**
     * Put or delete: the previous version, that is, the newest that a counted replica reported.
     *
     * @return first half of the version, 0 if there was none
     */
    long previousTimestamp();

    /**
     * See {@link #previousTimestamp()}.
     *
     * @return second half of the version
     */
    long previousWriterId();

    /**
     * Put or delete: whether a replica already held a newer version.
     *
     * @return true if later gets will not see this write
     */
    boolean superseded();

    /**
     * The buffer with the value that was found, or with the previous value.
     *
     * @return a buffer for absolute access
     */
    ByteBuffer bytes();

    /**
     * Offset of the value.
     *
     * @return index in {@link #bytes()}
     */
    int valueOffset();

    /**
     * Length of the value.
     *
     * @return bytes, 0 if there is none
     */
    int valueLength();
}
