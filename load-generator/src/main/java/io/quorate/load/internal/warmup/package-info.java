/** Warms the JVMs of a load until they are steady, and notices a measurement that began too early. */
@NullMarked
package io.quorate.load.internal.warmup;

import org.jspecify.annotations.NullMarked;
