package io.quorate.load.internal.report;

import java.io.IOException;
import java.io.OutputStream;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the first error of a stream instead of throwing it, and then writes nothing more: an unwritable file must not end a run, nor have a
 * gap.
 *
 * <p><b>Threads.</b> One. <b>Errors.</b> None are thrown; see {@link #fault}.
 */
public final class FaultKeeper extends OutputStream {

    private final OutputStream out;
    private @Nullable IOException fault;

    /**
     * Keeps the failures of a stream.
     *
     * @param out where bytes go, without a buffer
     */
    public FaultKeeper(final OutputStream out) {
        this.out = out;
    }

    /** {@return the first problem, null if there was none} */
    public @Nullable IOException fault() {
        return fault;
    }

    @Override
    public void write(final int b) {
        write(new byte[] {(byte) b}, 0, 1);
    }

    @Override
    public void write(final byte[] bytes, final int offset, final int length) {
        if (fault == null) {
            try {
                out.write(bytes, offset, length);
            } catch (final IOException e) {
                fault = e;
            }
        }
    }

    @Override
    public void close() {
        try {
            out.close();
        } catch (final IOException e) {
            if (fault == null) {
                fault = e;
            }
        }
    }
}
