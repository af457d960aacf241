package io.quorate.bench.figures;

/** How long the parts measure. */
enum Pace {
    /** Long enough for figures. */
    FULL,
    /** Only long enough to see that a part works. */
    SMOKE
}
