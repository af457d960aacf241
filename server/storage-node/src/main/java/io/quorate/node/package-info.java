/** A storage node (one replica) without a network: how it handles reads, writes and ring requests. */
@NullMarked
package io.quorate.node;

import org.jspecify.annotations.NullMarked;
