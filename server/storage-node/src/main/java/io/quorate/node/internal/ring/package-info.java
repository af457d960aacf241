/** The ring that a node serves, and which keys a store needs from which replicas in it. */
@NullMarked
package io.quorate.node.internal.ring;

import org.jspecify.annotations.NullMarked;
