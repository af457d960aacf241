/** The hash tables and entries of {@link io.quorate.node.MemoryEngine}. */
@NullMarked
package io.quorate.node.internal.memory;

import org.jspecify.annotations.NullMarked;
