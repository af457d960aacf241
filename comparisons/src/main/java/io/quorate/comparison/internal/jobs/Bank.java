package io.quorate.comparison.internal.jobs;

import java.nio.charset.StandardCharsets;

/** Numbered accounts in a store with transactions. Any thread may use it. */
interface Bank extends AutoCloseable {
    /** Creates an account with the balance 0. */
    void open(String account) throws Exception;

    /** Reads two accounts together, and moves 1 between them unless one has changed meanwhile. */
    boolean tryTransfer(String from, String to) throws Exception;

    @Override
    void close();

    static byte[] bytesOf(final long balance) {
        return Long.toString(balance).getBytes(StandardCharsets.US_ASCII);
    }

    static long balanceOf(final byte[] bytes) {
        return Long.parseLong(new String(bytes, StandardCharsets.US_ASCII));
    }
}
