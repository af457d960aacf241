package io.quorate.node.internal.history;

import io.quorate.node.StoreFacts;
import io.quorate.node.internal.message.PeerAnswer;
import io.quorate.ring.StoreRecord;
import java.util.Map;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import org.jspecify.annotations.Nullable;

/**
 * How far this store and its peers have got within their latest starts. A count of starts cannot expose a copy that was
 * made during the latest one, but a write mark can: it rises while the store takes writes, and peers remember it.
 *
 * <p><b>Why only a copy is behind.</b> A mark is durable before any peer hears of it, whatever the store's sync mode
 * is. It counts only for the start that has raised it, so a release that leaves this fact unchanged does no harm.
 *
 * <p><b>Threads.</b> Thread-safe. Only {@link #record} waits for the disk.
 */
public final class WriteMarks {
    private static final String FACT = "write-marks";
    private static final String SEPARATOR = " ";
    private static final int WORDS_PER_MARK = 4;

    /** The mark of a member's store in one generation and start. */
    private record Mark(int generation, long start, long count) {
        static Mark of(final StoreRecord store, final long count) {
            return new Mark(store.generation(), store.start(), count);
        }
    }

    private final StoreFacts facts;
    private final StoreRoster roster;

    /** By member, this one included. Those of peers may not be durable yet, which can only hide a copy. */
    private final Map<String, Mark> marks = new ConcurrentSkipListMap<>();

    /** The store and its mark as they were found. A peer may expose them only after the store has voted again. */
    private final StoreRecord opened;

    private final long openedCount;

    public WriteMarks(final StoreFacts facts, final StoreRoster roster) {
        this.facts = facts;
        this.roster = roster;
        final String text = facts.recall(FACT);
        final String[] words = text == null ? new String[0] : text.split(SEPARATOR, -1);
        for (int at = 0; at + WORDS_PER_MARK <= words.length; at += WORDS_PER_MARK) {
            marks.put(
                    words[at],
                    new Mark(
                            Integer.parseInt(words[at + 1]),
                            Long.parseLong(words[at + 2]),
                            Long.parseLong(words[at + 3])));
        }
        this.opened = roster.self();
        this.openedCount = of(opened);
    }

    /** The highest known mark of a store in the start that the record names; 0 if none is known. */
    public long of(final @Nullable StoreRecord store) {
        return store == null ? 0 : countIn(marks.get(store.member()), store);
    }

    private static long countIn(final @Nullable Mark mark, final StoreRecord store) {
        return mark != null && mark.generation() == store.generation() && mark.start() == store.start()
                ? mark.count()
                : 0;
    }

    /** Notes the mark that a peer has sent, if that peer runs the latest known start of its member. */
    public void learn(final StoreRecord peer, final long count) {
        if (count > 0 && peer.equals(roster.of(peer.member()))) {
            marks.compute(peer.member(), (member, known) -> Mark.of(peer, Math.max(count, countIn(known, peer))));
        }
    }

    /** Whether a peer remembers writes that came after the moment at which this store's directory was copied. */
    public boolean isExposedBy(final PeerAnswer answer) {
        // A new store votes in the start with which it was opened, so that start's mark may have risen since.
        return opened.equals(answer.remembered()) && answer.rememberedMark() > Math.max(openedCount, of(opened));
    }

    /**
     * Makes the marks durable, if any has changed.
     *
     * @param raisesOwn whether this store has taken writes, and has voted in this start
     */
    public synchronized void record(final boolean raisesOwn) {
        final StoreRecord self = roster.self();
        final Map<String, Mark> next = new TreeMap<>(marks);
        if (raisesOwn) {
            next.put(self.member(), Mark.of(self, of(self) + 1));
        }
        final StringJoiner text = new StringJoiner(SEPARATOR);
        next.forEach((member, mark) -> text.add(member)
                .add(Integer.toString(mark.generation()))
                .add(Long.toString(mark.start()))
                .add(Long.toString(mark.count())));
        if (!next.isEmpty() && !text.toString().equals(facts.recall(FACT))) {
            facts.remember(FACT, text.toString());
        }
        if (raisesOwn) {
            marks.put(self.member(), Mark.of(self, of(self) + 1));
        }
    }
}
