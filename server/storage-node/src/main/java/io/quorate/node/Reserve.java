package io.quorate.node;

/**
 * How much of a store's reserve a write may use. The reserve is the space beyond {@link StorageEngine#allowedBytes}.
 * It lets a full store serve what frees or protects data.
 */
public enum Reserve {
    /** New data. */
    NONE,

    /** Data that the cluster has already: keys that move, or the write-back of a get. Also the delete of an absent key. */
    PART,

    /** What frees space, keeps a lease, or rebuilds the store. Nothing else can take the last of the reserve from it. */
    ALL
}
