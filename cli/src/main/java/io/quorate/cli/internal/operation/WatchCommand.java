package io.quorate.cli.internal.operation;

import static io.quorate.cli.internal.data.FutureVersions.isFromTheFuture;

import io.quorate.AtomicValue;
import io.quorate.GetResult;
import io.quorate.QuorateClient;
import io.quorate.WatchListener;
import io.quorate.cli.internal.data.Hints;
import io.quorate.cli.internal.data.Item;
import io.quorate.cli.internal.data.ItemJson;
import io.quorate.cli.internal.data.SafeText;
import io.quorate.cli.support.internal.option.Exclusion;
import io.quorate.cli.support.internal.option.Numbers;
import io.quorate.cli.support.internal.program.ExitCode;
import io.quorate.cli.support.internal.program.UsageError;
import io.quorate.error.QuorateException;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Follows a key. */
@Command(
        name = "watch",
        description = "Prints a key's value, and then each later one that it finds.",
        footer = {
            "",
            "Examples:",
            "  quorate watch --target quorate://127.0.0.1:7001 flags/checkout",
            "  quorate watch --target quorate://127.0.0.1:7001 --atomic --json --count 2 config",
            "",
            "Each line is 'absent', or 'value', a tab and the value. Backslashes, control characters and bytes that"
                    + " are not UTF-8 become \\xNN. It may skip values that follow each other quickly, but not the last.",
            "",
            "If the cluster stops answering, watch says so on standard error and keeps trying. It exits with 1 on a"
                    + " permanent error, such as a missing permission, and at the first value after its pipe has closed."
        })
public final class WatchCommand extends KeyCommand {

    @Option(names = "--atomic", description = "Watch the atomic key of this name, instead of the plain one.")
    private boolean isAtomic;

    @Option(
            names = "--count",
            paramLabel = "N",
            converter = Numbers.Whole.class,
            description = "End after N values, including the first and each 'absent'. Default: run until Ctrl-C.")
    private @Nullable Integer count;

    @Option(names = "--json", description = "Print the line of get --json; that of an absent key has \"absent\":true.")
    private boolean isJson;

    @Option(
            names = "--raw",
            description = "Print the value's size in its place. Its unchanged bytes and a newline follow that line.")
    private boolean isRaw;

    @Option(names = "--with-version", description = "Print the version and a tab before the value.")
    private boolean withVersion;

    @Override
    int call(final byte[] key) {
        Exclusion.check(spec, "--json", "--raw");
        if (count != null && count < 1) {
            throw new UsageError(spec, "--count=" + count + " must be 1 or more: leave it out to run until Ctrl-C");
        }
        // Closing the client ends its watch.
        try (QuorateClient connected = connect()) {
            if (isAtomic) {
                final Printer<AtomicValue> printer = new Printer<>(connected, key, found -> Item.of(key, found));
                connected.atomic().watch(key, printer);
                return AtomicOperations.explained(printer::awaitExitCode);
            }
            final Printer<GetResult> printer = new Printer<>(connected, key, found -> Item.of(key, found));
            connected.watch(key, printer);
            return printer.awaitExitCode();
        }
    }

    private void print(final byte[] key, final @Nullable Item item) {
        if (isJson) {
            System.out.println(item == null ? ItemJson.forAbsent(key, isAtomic) : ItemJson.forGet(item));
        } else if (item == null) {
            System.out.println("absent");
        } else {
            System.out.println("value\t" + (withVersion ? item.version() + "\t" : "")
                    + (isRaw ? Integer.toString(item.value().length) : SafeText.escaped(item.value())));
            if (isRaw) {
                System.out.writeBytes(item.value());
                System.out.println();
            }
        }
    }

    /** Prints on the listener's thread, so that a slow reader gets the latest value and nothing piles up. */
    private final class Printer<T> implements WatchListener<T> {
        private final QuorateClient client;
        private final byte[] key;
        private final Function<T, @Nullable Item> toItem;
        private final CompletableFuture<Integer> exitCode = new CompletableFuture<>();
        private long printed;

        Printer(final QuorateClient client, final byte[] key, final Function<T, @Nullable Item> toItem) {
            this.client = client;
            this.key = key;
            this.toItem = toItem;
        }

        @Override
        public void onValue(final T found) {
            if (exitCode.isDone()) {
                return;
            }
            final Item item = toItem.apply(found);
            if (!isAtomic && item != null && isFromTheFuture(item.version())) {
                warnOfFuture(item.version());
            }
            if (item == null && printed == 0) {
                Hints.onAbsent(client, isAtomic ? Item.Kind.ATOMIC : Item.Kind.PLAIN, key, "watch")
                        .ifPresent(WatchCommand.this::warn);
            }
            print(key, item);
            printed++;
            if (System.out.checkError()) {
                exitCode.complete(ExitCode.FAILED);
            } else if (count != null && printed == count) {
                exitCode.complete(ExitCode.OK);
            }
        }

        @Override
        public void onOutOfTouch(final QuorateException cause) {
            if (!cause.retryable()) {
                exitCode.completeExceptionally(cause);
            } else if (!exitCode.isDone()) {
                warn("out of touch, still trying: " + cause.getMessage());
            }
        }

        @Override
        public void onResumed() {
            if (!exitCode.isDone()) {
                warn("resumed");
            }
        }

        int awaitExitCode() {
            try {
                return exitCode.get();
            } catch (final ExecutionException e) {
                throw (QuorateException) Objects.requireNonNull(e.getCause());
            } catch (final InterruptedException e) {
                Thread.currentThread().interrupt();
                return ExitCode.INTERRUPTED;
            }
        }
    }
}
