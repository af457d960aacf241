package io.quorate.near;

/**
 * The counts of a near cache.
 *
 * @param hits reads that a copy has answered at once
 * @param misses reads that have waited for a get
 * @param loads the gets that it has begun, also in the background
 * @param evictions copies that had to make room
 * @param size the number of copies, outdated ones included
 * @param bytes about how much of the heap they take
 * @since 0.7.0
 */
public record NearCacheStats(long hits, long misses, long loads, long evictions, long size, long bytes) {}
