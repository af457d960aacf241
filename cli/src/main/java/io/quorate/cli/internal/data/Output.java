package io.quorate.cli.internal.data;

import java.nio.charset.StandardCharsets;

/** Standard output for many lines. It ends the command once nobody reads them, as after {@code | head}. */
final class Output implements AutoCloseable {
    private static final int BUFFER_CHARS = 1 << 16;

    /** The program itself tells why it could not write. */
    static final class Closed extends RuntimeException {
        private static final long serialVersionUID = 1;
    }

    private final StringBuilder buffer = new StringBuilder();

    void line(final Object line) {
        if (buffer.append(line).append('\n').length() >= BUFFER_CHARS) {
            flush();
        }
    }

    void flush() {
        System.out.writeBytes(buffer.toString().getBytes(StandardCharsets.UTF_8));
        buffer.setLength(0);
        if (System.out.checkError()) {
            throw new Closed();
        }
    }

    @Override
    public void close() {
        flush();
    }
}
