package io.quorate.engine.internal.slot;

import org.jspecify.annotations.Nullable;

/**
 * A shard's cache of shared resources: slots, capacity in flight, and permits of the send window. A loop keeps what its
 * operations give back for those that start next, so a chain of callbacks needs no atomic step per operation.
 *
 * <p><b>Threads.</b> The shard's owner. <b>Allocation.</b> None.
 */
public final class Reserves {
    /** For each loop. The pool has so many to spare. */
    static final int MAX_KEPT_SLOTS = 512;

    private final SlotPool<?> slots;
    private final AdmissionGate gate;
    private final SendWindow window;

    /** Null for a shard without an event loop: it has no frames, so it reserves no capacity. */
    private final AdmissionGate.@Nullable Credit credit;

    private final int[] freeSlots;
    private int freeCount;
    private int permits;

    /** How many more operations may linger without an entry in the shared {@link LingeringTable}. */
    private int lingeringPlaces;

    private Reserves(
            final SlotPool<?> slots,
            final AdmissionGate gate,
            final SendWindow window,
            final AdmissionGate.@Nullable Credit credit,
            final int lingeringPlaces) {
        this.slots = slots;
        this.gate = gate;
        this.window = window;
        this.credit = credit;
        this.freeSlots = new int[credit == null ? 0 : MAX_KEPT_SLOTS];
        this.lingeringPlaces = lingeringPlaces;
    }

    static Reserves ofLoop(
            final SlotPool<?> slots, final AdmissionGate gate, final SendWindow window, final int lingeringPlaces) {
        return new Reserves(slots, gate, window, gate.newCredit(), lingeringPlaces);
    }

    static Reserves none(final SlotPool<?> slots, final AdmissionGate gate, final SendWindow window) {
        return new Reserves(slots, gate, window, null, 0);
    }

    /** Counts an operation as in flight in the place of one that has just ended; false if there is none. */
    public boolean tryEnter(final long bytes) {
        return credit != null && credit.tryEnter(bytes);
    }

    public void leave(final long bytes) {
        if (credit == null || !credit.tryLeave(bytes)) {
            gate.leave(bytes);
        }
    }

    /** A slot that returns to this loop; null if all are in use. */
    public <S extends Slot> @Nullable S acquire(final SlotPool<S> pool) {
        final S slot = freeCount > 0 ? pool.getOwn(freeSlots[--freeCount]) : pool.acquire();
        if (slot != null) {
            slot.staysOnLoop = true;
        }
        return slot;
    }

    void release(final Slot slot) {
        lingeringPlaces += slot.isLingeringLocally ? slot.weight : 0;
        if (slot.staysOnLoop && freeCount < freeSlots.length) {
            slot.free();
            freeSlots[freeCount++] = slot.index;
        } else {
            slots.release(slot);
        }
    }

    /** Takes a permit of the send window, unless others wait for one. */
    public boolean tryTakePermit() {
        if (permits == 0 || window.hasWaiters()) {
            return window.tryEnter(1);
        }
        permits--;
        return true;
    }

    public void returnPermit(final long nowNs) {
        if (credit == null || window.hasWaiters() || window.pressure().isControlled()) {
            window.leave(1, nowNs);
        } else {
            permits++;
        }
    }

    /** Lets a decided operation wait for late replies, if this shard has a place for it. */
    public boolean tryLinger(final Slot slot) {
        slot.isLingeringLocally = lingeringPlaces >= slot.weight;
        lingeringPlaces -= slot.isLingeringLocally ? slot.weight : 0;
        return slot.isLingeringLocally;
    }

    /** At the end of a frame: gives back the capacity that no operation has taken over. */
    void settle(final long nowNs) {
        if (credit != null) {
            credit.settle();
        }
        if (permits > 0) {
            final int rest = permits;
            permits = 0;
            window.leave(rest, nowNs);
        }
    }
}
