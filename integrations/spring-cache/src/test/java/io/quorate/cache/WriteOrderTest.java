package io.quorate.cache;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.cache.WriteOrder.Ticket;
import io.quorate.error.ErrorDetails;
import io.quorate.error.NoNodesException;
import io.quorate.testkit.internal.Poll;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

class WriteOrderTest {
    private static final WriteOrder.Key KEY = new WriteOrder.Key("cache", "k");
    private static final WriteOrder.Key CLEAR = new WriteOrder.Key("cache", null);

    private final WriteOrder order = new WriteOrder();
    private final List<String> sent = new CopyOnWriteArrayList<>();
    private CompletableFuture<Boolean> acknowledgement = CompletableFuture.completedFuture(true);

    private record Noted(String value, List<String> sent, CompletableFuture<Boolean> acknowledgement)
            implements WriteOrder.Work {
        @Override
        public boolean write() {
            sent.add(value);
            return acknowledgement.join();
        }

        @Override
        public void remove() {
            sent.add("removal");
        }

        @Override
        public void giveUp() {
            sent.add("given up");
        }
    }

    private boolean write(final Ticket ticket, final WriteOrder.Key key, final String value) {
        try {
            return order.write(ticket, key, new Noted(value, sent, acknowledgement));
        } finally {
            order.close(ticket);
        }
    }

    private CompletableFuture<Boolean> beginWrite(final WriteOrder.Key key, final String value) {
        final List<Runnable> task = new ArrayList<>();
        final CompletableFuture<Boolean> end =
                CompletableFuture.supplyAsync(() -> write(order.open(), key, value), task::add);
        final Thread thread = new Thread(task.get(0));
        thread.start();
        Poll.until("it waits", () -> thread.getState() == Thread.State.WAITING);
        return end;
    }

    @Test
    void shouldLeaveAWriteOutOnlyWhenALaterOneOfItsKeyOrAClearHasOvertakenIt() {
        for (final WriteOrder.Key later :
                List.of(KEY, CLEAR, new WriteOrder.Key("cache", "other"), new WriteOrder.Key("other", null))) {
            final Ticket first = order.open();
            write(order.open(), later, "new");
            write(first, KEY, "old");
        }

        assertEquals(List.of("new", "new", "new", "old", "new", "old"), sent);
    }

    @Test
    void shouldKeepABlockingWriteWhenAnEarlierResultIsStillOnItsWay() {
        final Ticket first = order.open();
        order.writeLast(KEY, new Noted("new", sent, acknowledgement));
        write(first, KEY, "old");

        assertEquals(List.of("new"), sent);
    }

    @Test
    void shouldRemoveTheEntryWhenTheOrderIsUnknown() {
        final Ticket inherited = new Ticket(order, order.open().number(), true);
        final Ticket forgotten = order.open();
        write(order.open(), KEY, "new");
        write(inherited, KEY, "old");
        for (int i = 0; i < WriteOrder.MAX_REMEMBERED; i++) {
            final Ticket ticket = order.open();
            order.write(
                    ticket,
                    new WriteOrder.Key("cache", "other"),
                    new Noted("other", new ArrayList<>(), acknowledgement));
            order.close(ticket);
        }
        write(forgotten, KEY, "old");

        assertEquals(List.of("new", "removal", "removal"), sent);
    }

    @Test
    void shouldSendOnlyTheLastWhenWritesWaitForARunningOne() {
        acknowledgement = new CompletableFuture<>();
        final List<CompletableFuture<Boolean>> ends = List.of(
                beginWrite(KEY, "1"),
                beginWrite(KEY, "2"),
                beginWrite(KEY, "3"),
                beginWrite(CLEAR, "clear"),
                beginWrite(KEY, "4"));
        assertEquals(List.of("1"), sent);

        acknowledgement.complete(true);

        ends.forEach(end -> assertTrue(end.join()));
        assertEquals(List.of("1", "3", "clear", "4"), sent);
    }

    @Test
    void shouldNotWaitASecondTimeWhenTheRunningWriteTimesOut() {
        acknowledgement = new CompletableFuture<>();
        final List<CompletableFuture<Boolean>> ends =
                List.of(beginWrite(KEY, "1"), beginWrite(KEY, "2"), beginWrite(KEY, "3"));

        acknowledgement.completeExceptionally(new NoNodesException("outage", ErrorDetails.TRANSIENT));

        Poll.until("all have failed", () -> ends.stream().allMatch(CompletableFuture::isCompletedExceptionally));
        assertEquals(List.of("1", "given up"), sent);
    }
}
