package io.quorate.testkit.simulation;

import io.quorate.ring.internal.CellNames;
import io.quorate.scan.internal.FoundKey;
import io.quorate.scan.internal.ScanQuery;
import io.quorate.scan.internal.TokenSpan;
import io.quorate.scan.internal.Walk;
import io.quorate.transactions.internal.Cell;
import io.quorate.transactions.internal.CellFormat;
import io.quorate.transactions.internal.Cells;
import io.quorate.transactions.internal.Claims;
import io.quorate.transactions.internal.Deadline;
import io.quorate.transactions.internal.Key;
import io.quorate.transactions.internal.Run;
import io.quorate.transactions.internal.SettlingWalk;
import io.quorate.transactions.internal.Workspace;
import io.quorate.transport.internal.fields.PageTerms;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/** The transactions of one simulated process, on keys and values that are text. */
final class TransactionClient {
    static final long TIMEOUT_NS = 5 * Crowd.TIMEOUT_NS;

    final ClientProcess process;
    final Cells cells;

    TransactionClient(final ClientProcess process) {
        this.process = process;
        this.cells = new Cells(process.calls(16));
    }

    static Key key(final String name) {
        return new Key(name.getBytes(StandardCharsets.US_ASCII));
    }

    static String text(final byte[] value) {
        return value == null ? SerialOrder.ABSENT : new String(value, StandardCharsets.US_ASCII);
    }

    static void write(final Workspace work, final String name, final String value) {
        work.write(key(name), value.equals(SerialOrder.ABSENT) ? null : value.getBytes(StandardCharsets.US_ASCII));
    }

    static CompletableFuture<List<String>> read(final Workspace work, final List<String> names) {
        return work.read(names.stream().map(TransactionClient::key).toList()).thenApply(read -> names.stream()
                .map(name -> text(work.valueOf(key(name))))
                .toList());
    }

    Run newRun(final long timeoutNs) {
        return new Run(cells, new Deadline(cells.calls().env(), timeoutNs));
    }

    CompletableFuture<String> get(final String name) {
        return new Claims(cells)
                .read(key(name), cells.newDeadline())
                .thenApply(reading -> text(reading.cell().value()));
    }

    /** The committed values. */
    CompletableFuture<Map<String, String>> scan() {
        return collect(new SettlingWalk(newWalk(), cells, Crowd.TIMEOUT_NS), new ArrayList<>())
                .thenApply(all -> all.stream()
                        .collect(Collectors.toMap(TransactionClient::nameOf, found -> text(found.value()))));
    }

    /** The cells as they are. */
    CompletableFuture<Map<String, Cell>> stored() {
        return collect(newWalk(), new ArrayList<>()).thenApply(all -> all.stream()
                .collect(Collectors.toMap(
                        TransactionClient::nameOf, found -> CellFormat.decode(key(nameOf(found)), found.value()))));
    }

    /** The keys whose cells have a claim, a commit, or no value. */
    CompletableFuture<List<String>> unsettled() {
        return stored().thenApply(all -> all.keySet().stream()
                .filter(name -> all.get(name).claim() != null
                        || !all.get(name).commits().isEmpty()
                        || all.get(name).value() == null)
                .toList());
    }

    private static String nameOf(final FoundKey found) {
        return text(CellNames.keyOf(found.key()));
    }

    private Walk newWalk() {
        return Walk.start(
                cells.calls(),
                new ScanQuery(new byte[0], PageTerms.ATOMIC | PageTerms.VALUES, Crowd.TIMEOUT_NS),
                TokenSpan.ALL);
    }

    private static CompletableFuture<List<FoundKey>> collect(final Walk walk, final List<FoundKey> all) {
        return walk.next().thenCompose(step -> {
            all.addAll(step.keys());
            return step.isLast() ? CompletableFuture.completedFuture(all) : collect(walk, all);
        });
    }
}
