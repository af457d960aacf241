package io.quorate.engine.internal.limit;

/**
 * The answer to one call of a rate limiter.
 *
 * @param isAllowed whether the call has its permits
 * @param remaining how many this client can still get, at most
 * @param resetNs after how long the window has surely ended
 * @param window the expiry of the counter, which tells windows apart
 */
public record PermitDecision(boolean isAllowed, long remaining, long resetNs, long window) {}
