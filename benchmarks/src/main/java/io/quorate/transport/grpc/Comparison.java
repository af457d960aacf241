package io.quorate.transport.grpc;

import java.io.IOException;
import java.util.List;
import java.util.Map;

/** One of the things that {@link Compare} can measure. */
interface Comparison {

    /** Measures and prints; returns whether all sides succeeded. */
    boolean run() throws IOException, InterruptedException;

    /** The name of its rows in the results. */
    String section();

    /** What it has measured. */
    List<Map<String, Object>> rows();
}
