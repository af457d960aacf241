package io.quorate.engine.internal.node;

/**
 * The UUID of a store, drawn when the store is created. It lives as long as the store's data.
 *
 * @param high first half
 * @param low second half; both are 0 if the node does not report it
 */
public record StoreId(long high, long low) {

    static final StoreId UNKNOWN = new StoreId(0, 0);

    boolean is(final long otherHigh, final long otherLow) {
        return high == otherHigh && low == otherLow;
    }

    public boolean isKnown() {
        return (high | low) != 0;
    }
}
