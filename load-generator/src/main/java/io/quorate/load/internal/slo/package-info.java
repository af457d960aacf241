/** Objectives for a run, and whether it met them. */
@NullMarked
package io.quorate.load.internal.slo;

import org.jspecify.annotations.NullMarked;
