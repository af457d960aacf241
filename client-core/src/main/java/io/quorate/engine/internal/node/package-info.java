/** The nodes as the engine sees them: connection, health and trust of each, and their places on the ring. */
@NullMarked
package io.quorate.engine.internal.node;

import org.jspecify.annotations.NullMarked;
