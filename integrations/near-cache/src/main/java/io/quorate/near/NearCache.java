package io.quorate.near;

import io.quorate.GetResult;
import io.quorate.QuorateClient;
import io.quorate.call.internal.ClientAccess;
import java.util.Objects;

/**
 * Local copies of the plain keys under one prefix. {@link NearView} has its methods and its guarantee.
 *
 * <pre>{@code
 * NearCache prices = NearCache.builder(client, "price/").build();
 * String price = prices.get("price/17").text();
 * }</pre>
 *
 * @since 0.7.0
 */
public final class NearCache extends NearView<GetResult> {

    NearCache(final LocalCopies<GetResult> copies) {
        super(copies);
    }

    /**
     * Begins a near cache of plain keys, atomic keys or a typed map.
     *
     * @param client reads and writes the keys
     * @param prefix with which all of its keys begin; for a typed map, its name and {@code /}. The client hears of every write under it
     * @return the builder
     */
    public static NearCacheBuilder builder(final QuorateClient client, final String prefix) {
        return new NearCacheBuilder(ClientAccess.callsOf(Objects.requireNonNull(client, "client")), prefix);
    }
}
