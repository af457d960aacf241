package io.quorate.load.cli.operation;

import io.quorate.load.cli.option.ConnectionOptions;
import java.io.PrintStream;
import picocli.CommandLine.Option;

/** How a get prints its value. */
final class ValueOutput {

    @Option(names = "--raw", description = "Print only the bytes of the value, without a newline; implied by --binary.")
    private boolean raw;

    void print(final byte[] value, final ConnectionOptions reach) {
        // As bytes: a value need not be text.
        final PrintStream out = System.out;
        out.write(value, 0, value.length);
        if (!raw && !reach.isBinary()) {
            out.println();
        }
        out.flush();
    }
}
