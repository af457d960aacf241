package io.quorate.target;

/** Which keys the servers may delete when their memory is full. That such a key is gone proves no lost write. */
public enum Eviction {
    /** None. */
    NONE,
    /** Only values with a time to live. {@link Target#promise} holds apart from that. */
    WITH_TTL,
    /** Any key, counters included, or it is unknown which. {@link Target#promise} must then be {@link Promise#EVENTUAL}. */
    ANY
}
