package io.quorate.cli.internal.data;

import com.google.gson.JsonObject;
import io.quorate.QuorateClient;
import io.quorate.cli.support.internal.option.Exclusion;
import io.quorate.cli.support.internal.option.Numbers;
import io.quorate.engine.internal.atomic.LeaseQueue;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Lists keys. */
@Command(
        name = "keys",
        description = "Lists the keys that have a value, one per line and in no order.",
        footer = {
            "",
            "Examples:",
            "  quorate keys --target quorate://127.0.0.1:7001 user/",
            "  quorate keys --target quorate://127.0.0.1:7001 --atomic --long",
            "  quorate keys --target quorate://127.0.0.1:7001 --atomic --summary",
            "",
            ListingCommand.NOTE
        })
public final class KeysCommand extends ListingCommand {
    @Option(
            names = "--atomic",
            description = "List the atomic keys, such as sessions, locks and counters, instead of the plain ones.")
    private boolean isAtomic;

    @Option(
            names = KindOption.TRANSACTIONAL,
            description = "List the keys of transactional maps instead of the plain ones.")
    private boolean isTransactional;

    @Option(
            names = "--long",
            description =
                    "Add the size of the value, the time of writing, the expiry, and a lease's holder and waiters.")
    private boolean isLong;

    @Option(
            names = "--summary",
            description = "Instead of the list, print keys and bytes by prefix, and the largest keys.")
    private boolean isSummary;

    @Option(
            names = "--json",
            description = "Print a JSON object for each key, with all that --long has, or one for the summary.")
    private boolean isJson;

    @Spec
    @SuppressWarnings("NullAway.Init") // picocli sets it
    private CommandSpec spec;

    private long count;

    @Override
    String print(final Output out) throws InterruptedException {
        Exclusion.check(spec, "--summary", "--long");
        final Item.Kind kind = KindOption.of(spec, isAtomic, isTransactional);
        try (QuorateClient client = connect()) {
            return print(client, kind, out);
        }
    }

    private String print(final QuorateClient client, final Item.Kind kind, final Output out)
            throws InterruptedException {
        final byte[] prefix = prefix(client);
        final Summary summary = new Summary(prefix.length);
        final Pipeline queues = new Pipeline(Listing.GETS_IN_FLIGHT);
        final Listing listing = listing(client, prefix);
        listing.run(kind, item -> {
            count++;
            if (isSummary) {
                summary.add(item);
            } else if (item.isLease() && (isLong || isJson)) {
                queues.start(
                        () -> client.atomic().async().get(LeaseQueue.keyOf(item.key())),
                        queue -> out.line(leaseLine(item, queue.bytes())));
            } else if (isJson) {
                out.line(ItemJson.forListing(item));
            } else {
                out.line(isLong ? longLine(item) : SafeText.escaped(item.key()));
            }
        });
        queues.finishAll();
        if (isSummary) {
            out.line(isJson ? summary.json() : summary.text());
        }
        final String hint = count == 0 ? listing.hint() : "";
        return Numbers.counted(count, kind + " key")
                + (kind != Item.Kind.PLAIN || !hint.isEmpty() ? hint : "; --atomic lists sessions, locks and counters");
    }

    private static String longLine(final Item item) {
        return SafeText.escaped(item.key()) + "\t" + item.size() + "\t" + item.written() + "\t"
                + Objects.toString(item.expires(), "never");
    }

    private String leaseLine(final Item lease, final byte @Nullable [] queue) {
        final String holder = SafeText.escaped(lease.value());
        final long waiters = queue == null ? 0 : LeaseQueue.waiterCount(queue, System.currentTimeMillis());
        if (!isJson) {
            return longLine(lease) + "\t" + holder + "\t" + Numbers.counted(waiters, "waiter");
        }
        final JsonObject line = ItemJson.forListing(lease);
        line.addProperty("holder", holder);
        line.addProperty("waiters", waiters);
        return line.toString();
    }
}
