/** Determines what is sent and when: a pure function of seed and index, the same on every machine. */
@NullMarked
package io.quorate.load.internal.workload;

import org.jspecify.annotations.NullMarked;
