package io.quorate.load.internal.counter;

import io.quorate.load.internal.check.Gap;
import io.quorate.load.internal.engine.OperationCheck;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;

/**
 * What the checks of updates and of creates share: they follow a load, and then judge what its keys hold.
 *
 * <p><b>Threads.</b> Thread-safe. <b>Allocation.</b> None per operation, except for violations.
 *
 * <p><b>Guarantee.</b> No false alarms, as long as nobody else changes these keys. A write that fails may take effect at any later time.
 */
public sealed interface DocumentCheck extends OperationCheck permits UpdateCheck, CreateCheck {

    /** {@return its name in text and in {@code run.json}} */
    String name();

    /** {@return what it has found} */
    CounterFindings findings();

    /** {@return the check of a whole load} */
    OperationCheck beside(OperationCheck others);

    /** {@return the index below which it follows keys} Ask after the load. */
    int keyCount();

    /** {@return the key with an index} */
    byte[] keyOf(int index);

    /** {@return whether a read of a key after the load can show a lost write} */
    boolean isWritten(int index);

    /** Takes the result of a linearizable read after the load. A key without a value has the length 0. */
    void onReadBack(int index, ByteBuffer source, int offset, int length);

    /** Judges what is left, and returns what it has seen, by names that can follow a number. Call it once, after the last read. */
    Map<String, Long> finish();

    /** {@return what it could not tell} */
    List<Gap> gaps();
}
