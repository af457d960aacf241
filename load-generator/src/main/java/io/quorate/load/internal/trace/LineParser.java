package io.quorate.load.internal.trace;

/** Reads the lines of one format. <b>Threads.</b> One. <b>Allocation.</b> None for a line that is right. */
interface LineParser {

    /** The name of the format in reports. */
    String format();

    /** Whether its lines have times. */
    boolean hasTimes();

    /**
     * Reads the current line, and may change its bytes.
     *
     * @return false if it holds no operation, such as an empty line
     * @throws TraceException if it is wrong; with the cause, but not the line's number
     */
    boolean parse(ByteLines line, Entry into);
}
