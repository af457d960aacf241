package io.quorate.cli.internal.data;

import io.quorate.cli.support.internal.option.Numbers;
import io.quorate.cli.support.internal.program.CommandFailure;
import io.quorate.cli.support.internal.program.ExitCode;
import io.quorate.cli.support.internal.program.Interruption;
import io.quorate.error.QuorateException;
import io.quorate.validation.KeyValuePolicy;
import java.io.IOException;
import java.io.InputStream;
import java.util.function.Consumer;

/** {@code quorate import FILE}. Its methods throw an {@link IOException} if not even the start of the file can be read. */
final class FileImport {
    private final String name;
    private final InputStream in;
    private final KeyValuePolicy policy;
    private final Pace pace;
    private final Consumer<String> out;

    /** The last line that the importer has counted. */
    private long doneLine;

    FileImport(
            final String name,
            final InputStream in,
            final KeyValuePolicy policy,
            final Pace pace,
            final Consumer<String> out) {
        this.name = name;
        this.in = in;
        this.policy = policy;
        this.pace = pace;
        this.out = out;
    }

    /** Unlike an import, it goes on after a bad line. */
    void dryRun(final KeyWrites.Mode mode) throws IOException {
        final ImportFile file = new ImportFile(name, in, policy);
        final Census census = new Census();
        long badCount = 0;
        long leftOutCount = 0;
        for (boolean hasNext = true; hasNext; ) {
            try {
                final Item item = file.next();
                hasNext = item != null;
                if (item != null && mode == KeyWrites.Mode.OVERWRITE_PLAIN && item.kind() != Item.Kind.PLAIN) {
                    leftOutCount++;
                } else if (item != null) {
                    census.onKey(item.kind().toString(), item);
                }
            } catch (final IOException e) {
                out.accept(String.valueOf(e.getMessage()));
                badCount++;
                hasNext = file.canGoOn();
            }
            pace.step();
        }
        out.accept(census.text());
        if (badCount > 0) {
            throw new CommandFailure(
                    ExitCode.USAGE,
                    "the file has " + Numbers.counted(badCount, "problem") + ", and an import would stop at the first");
        }
        if (leftOutCount > 0) {
            throw new CommandFailure(
                    ExitCode.FAILED,
                    Numbers.counted(leftOutCount, "atomic or transactional key") + " would need " + KeyWrites.REWIND);
        }
    }

    void run(final Importer importer) throws IOException {
        try {
            copy(new ImportFile(name, in, policy), importer);
        } catch (final QuorateException e) {
            throw stopped(
                    ExitCode.of(e),
                    e.getMessage() + ". Up to " + Importer.IN_FLIGHT + " further keys may be written",
                    importer);
        }
        out.accept(resultOf(importer));
        importer.requireEffect();
    }

    private void copy(final ImportFile from, final Importer importer) {
        final Interruption interruption = Interruption.listen(pace::say);
        try {
            for (Item item = from.next(); item != null && !interruption.isRequested(); item = from.next()) {
                pace.step();
                final long line = from.lineNumber();
                importer.add(item, effect -> doneLine = line);
            }
        } catch (final IOException e) {
            importer.finish();
            throw stopped(ExitCode.USAGE, String.valueOf(e.getMessage()), importer);
        }
        importer.finish();
        if (interruption.isRequested()) {
            throw stopped(ExitCode.INTERRUPTED, "interrupted", importer);
        }
    }

    private static String resultOf(final Importer importer) {
        return importer.result()
                + (importer.count(Effect::isDifference) == 0
                        ? ""
                        : ". --overwrite would replace those that differ, even if they are newer (an atomic key only with "
                                + KeyWrites.REWIND + ")");
    }

    private CommandFailure stopped(final int exitCode, final String cause, final Importer importer) {
        final String done = doneLine == 0 ? "No line is done" : "Up to line " + doneLine + ", it " + resultOf(importer);
        return new CommandFailure(
                exitCode, cause + System.lineSeparator() + "The import is not complete, and can be repeated. " + done);
    }
}
