package io.quorate.node.internal.memory;

/** An engine on disk with a cache in the heap, which can fetch the records of a frame's reads together. */
public interface Prefetcher {
    /** Brings what it has of these keys into the processor's cache. It changes nothing, and takes no lock. */
    void prefetch(KeyBatch keys);
}
