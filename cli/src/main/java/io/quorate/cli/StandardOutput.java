package io.quorate.cli;

import io.quorate.cli.support.internal.program.ExitCode;
import io.quorate.load.internal.report.FaultKeeper;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.util.Locale;

/** Standard output in UTF-8, whatever the locale. It reports write errors, such as a full disk, instead of losing them. */
final class StandardOutput {

    private final FaultKeeper out;
    private final PrintStream stream;

    StandardOutput(final OutputStream out) {
        this.out = new FaultKeeper(out);
        this.stream = new PrintStream(new BufferedOutputStream(this.out), true, StandardCharsets.UTF_8) {
            // FaultKeeper does not throw, so PrintStream would not notice a write error by itself.
            @Override
            public boolean checkError() {
                return super.checkError() || StandardOutput.this.out.fault() != null;
            }
        };
    }

    /** Returns a UTF-8 stream that flushes at the end of each line. */
    static PrintStream utf8(final OutputStream out) {
        return new PrintStream(new BufferedOutputStream(out), true, StandardCharsets.UTF_8);
    }

    PrintStream stream() {
        return stream;
    }

    /** Returns the exit code, replaced by a failure if the output could not be written. */
    int end(final int exitCode, final PrintWriter err) {
        stream.flush();
        final IOException fault = out.fault();
        if (fault == null) {
            return exitCode;
        }
        final String problem = String.valueOf(fault.getMessage());
        // A broken pipe needs no message: the reader, such as head, has stopped on purpose.
        if (!problem.toLowerCase(Locale.ROOT).contains("broken pipe")) {
            err.println("quorate: cannot write to standard output: " + problem);
        }
        return exitCode == ExitCode.OK ? ExitCode.FAILED : exitCode;
    }
}
