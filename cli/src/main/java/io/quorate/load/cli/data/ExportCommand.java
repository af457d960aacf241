package io.quorate.load.cli.data;

import io.quorate.QuorateClient;
import io.quorate.load.cli.option.Numbers;
import java.util.EnumSet;
import picocli.CommandLine.Command;

/** Writes keys and values as JSON Lines. */
@Command(
        name = "export",
        description = "Writes plain and atomic keys with their values to standard output, as JSON Lines.",
        footer = {
            "",
            "Examples:",
            "  quorate export --target quorate://127.0.0.1:7001 > all.jsonl",
            "  quorate export --target quorate://127.0.0.1:7001 user/ | gzip > users.jsonl.gz",
            "",
            "Expiry times are kept, and leases are left out. " + ListingCommand.NOTE
        })
public final class ExportCommand extends ListingCommand {
    private long count;
    private long atomicCount;
    private long leaseCount;

    @Override
    String print(final QuorateClient client, final Output out) throws InterruptedException {
        out.line(ItemJson.header());
        list(client, EnumSet.allOf(Item.Kind.class), item -> {
            if (item.isLease()) {
                leaseCount++;
            } else {
                out.line(ItemJson.forExport(item));
                count++;
                atomicCount += item.kind() == Item.Kind.ATOMIC ? 1 : 0;
            }
        });
        out.line(ItemJson.trailer(count));
        return "exported " + Numbers.counted(count - atomicCount, "plain key") + " and "
                + Numbers.counted(atomicCount, "atomic key")
                + (leaseCount == 0
                        ? ""
                        : "; left out " + Numbers.counted(leaseCount, "lease")
                                + ", which only the holder can renew or release");
    }
}
