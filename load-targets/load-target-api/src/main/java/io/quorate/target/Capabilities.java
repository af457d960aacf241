package io.quorate.target;

/**
 * What a target can do. A load that needs more is refused before it starts.
 *
 * <p><b>Threads.</b> Immutable. <b>Units.</b> Bytes.
 *
 * @param deletes whether it can delete keys
 * @param binary whether keys and values may be any bytes, not only printable ASCII
 * @param maxKeyBytes the longest key
 * @param maxValueBytes the longest value
 */
public record Capabilities(boolean deletes, boolean binary, int maxKeyBytes, int maxValueBytes) {}
