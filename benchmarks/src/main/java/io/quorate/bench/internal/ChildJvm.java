package io.quorate.bench.internal;

import io.quorate.testkit.internal.Jvm;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/**
 * A JVM that stays, so that it stays warm. It answers each request with one line. It ends with its standard input, so
 * also when this JVM dies.
 *
 * <p><b>Threads.</b> One. <b>Errors.</b> A JVM that does not answer in time is killed.
 */
public final class ChildJvm implements AutoCloseable {

    private static final String SEPARATOR = "\t";

    /** What an answer begins with. A JVM may print other lines, too. */
    private static final String ANSWER = "answer" + SEPARATOR;

    private static final int STOP_SECONDS = 15;

    private final String name;
    private final Process process;
    private final Writer requests;
    /** An empty one follows the last. */
    private final BlockingQueue<Optional<String>> answers = new LinkedBlockingQueue<>();

    /** The child's side. */
    public interface Server {

        /**
         * Does what is asked.
         *
         * @param request its words
         * @return the words of the answer
         */
        List<String> answer(List<String> request) throws IOException, InterruptedException;
    }

    private ChildJvm(final String name, final Process process) {
        this.name = name;
        this.process = process;
        this.requests = process.outputWriter(StandardCharsets.UTF_8);
    }

    /**
     * Starts a JVM of the same JDK. Its standard error is that of this one.
     *
     * @param main a class that calls {@link #serve}
     * @return the JVM, to be closed by the caller
     */
    public static ChildJvm start(final List<String> options, final String classPath, final Class<?> main)
            throws IOException {
        final List<String> command = Jvm.command();
        command.addAll(options);
        command.addAll(List.of("-cp", classPath, main.getName()));
        final ChildJvm child = new ChildJvm(
                main.getSimpleName(),
                new ProcessBuilder(command)
                        .redirectError(ProcessBuilder.Redirect.INHERIT)
                        .start());
        final Thread reader = new Thread(child::readAnswers, "answers-of-" + child.name);
        reader.setDaemon(true);
        reader.start();
        return child;
    }

    /** Answers requests until standard input ends; for the child. */
    public static void serve(final Server server) throws IOException, InterruptedException {
        final BufferedReader in = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        for (String line = in.readLine(); line != null; line = in.readLine()) {
            System.out.println(ANSWER + String.join(SEPARATOR, server.answer(words(line))));
        }
    }

    /**
     * Asks, and waits for the answer.
     *
     * @param request words without tabs and line breaks
     * @param timeout how long to wait
     * @return the words of the answer
     * @throws IOException if the JVM has ended, or does not answer in time
     */
    public List<String> ask(final List<String> request, final Duration timeout)
            throws IOException, InterruptedException {
        requests.write(String.join(SEPARATOR, request) + "\n");
        requests.flush();
        final Optional<String> answer = answers.poll(timeout.toNanos(), TimeUnit.NANOSECONDS);
        if (answer == null || answer.isEmpty()) {
            process.destroyForcibly().waitFor(STOP_SECONDS, TimeUnit.SECONDS);
            throw new IOException(name
                    + (answer == null ? " did not answer within " + timeout.toSeconds() + " s: " : " ended at ")
                    + String.join(" ", request));
        }
        return words(answer.get());
    }

    /** {@return the processor time that it has used, in steps of some milliseconds; 0 where the platform does not tell} */
    public long cpuNs() {
        return process.info().totalCpuDuration().orElse(Duration.ZERO).toNanos();
    }

    /** {@return whether it still runs} */
    public boolean isAlive() {
        return process.isAlive();
    }

    /** Asks the JVM to end, and kills it if it does not. */
    @Override
    public void close() throws IOException {
        if (!process.isAlive()) {
            return;
        }
        requests.close();
        boolean ended = false;
        try {
            ended = process.waitFor(STOP_SECONDS, TimeUnit.SECONDS);
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        if (!ended) {
            process.destroyForcibly();
            throw new IOException(name + " did not end within " + STOP_SECONDS + " s and was killed");
        }
    }

    private static List<String> words(final String line) {
        return List.of(line.split(SEPARATOR, -1));
    }

    private void readAnswers() {
        try (BufferedReader reader = process.inputReader(StandardCharsets.UTF_8)) {
            for (String line = reader.readLine(); line != null; line = reader.readLine()) {
                if (line.startsWith(ANSWER)) {
                    answers.add(Optional.of(line.substring(ANSWER.length())));
                } else {
                    System.err.println(name + ": " + line);
                }
            }
        } catch (final IOException e) {
            System.err.println(name + " cannot be heard: " + e.getMessage());
        } finally {
            answers.add(Optional.empty());
        }
    }
}
