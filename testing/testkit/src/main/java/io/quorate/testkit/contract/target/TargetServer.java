package io.quorate.testkit.contract.target;

import java.io.IOException;
import java.util.List;

/**
 * The servers of a {@link TargetContract}, which it kills and freezes. If there are several, all of them are meant.
 *
 * <p><b>Threads.</b> One. <b>Errors.</b> {@link IOException} if it cannot be done; the test fails then.
 */
public interface TargetServer extends AutoCloseable {

    /** {@return {@code host:port} of each server; the same after a restart} */
    List<String> addresses();

    /**
     * Ends the server at once, as a power failure would.
     *
     * @throws IOException if that fails
     * @throws InterruptedException if the thread is interrupted
     */
    void kill() throws IOException, InterruptedException;

    /**
     * Starts the server again at the same address after {@link #kill}, and returns when it serves. Its data may be lost.
     *
     * @throws IOException if that fails
     * @throws InterruptedException if the thread is interrupted
     */
    void restart() throws IOException, InterruptedException;

    /**
     * Freezes the server: connections stay open, and nobody answers.
     *
     * @throws IOException if that fails
     * @throws InterruptedException if the thread is interrupted
     */
    void pause() throws IOException, InterruptedException;

    /**
     * Lets a frozen server continue.
     *
     * @throws IOException if that fails
     * @throws InterruptedException if the thread is interrupted
     */
    void resume() throws IOException, InterruptedException;

    /** Stops the server. Idempotent. */
    @Override
    void close();
}
