package io.quorate.target;

/**
 * How much more a server with a limit can take.
 *
 * @param server its name, for messages
 * @param freeBytes what is left below its limit
 * @param keyCount how many keys it holds, of any user; at least 1 if that is unknown
 * @param share which part of a load's keys it gets, from 0 to 1
 */
public record ServerSpace(String server, long freeBytes, long keyCount, double share) {
    /** The count of a server that must never be filled, whatever keys it holds. */
    public static final long UNKNOWN_KEYS = -1;
}
