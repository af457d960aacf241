package io.quorate.cli.internal.operation;

import io.quorate.cli.internal.data.Item;
import io.quorate.cli.internal.data.ItemJson;
import io.quorate.cli.support.internal.option.ConnectionOptions;
import io.quorate.cli.support.internal.program.Terminal;
import java.io.PrintStream;
import picocli.CommandLine.Option;

/** How a get prints its value. */
final class ValueOutput {

    @Option(
            names = "--raw",
            description =
                    "Print only the bytes of the value, without a newline; in a pipe, a URL or --binary implies it.")
    private boolean raw;

    @Option(names = "--json", description = "Print key, value, version and times as one line of JSON.")
    private boolean isJson;

    boolean isJson() {
        return isJson;
    }

    void print(final Item item, final ConnectionOptions reach) {
        if (isJson) {
            System.out.println(ItemJson.forGet(item));
            return;
        }
        final byte[] value = item.value();
        // As bytes: a value need not be text.
        final PrintStream out = System.out;
        out.write(value, 0, value.length);
        if (!raw && (!reach.isBinary() || Terminal.isStandardOutput())) {
            out.println();
        }
        out.flush();
    }
}
