/** Copies ranges of keys from a peer, and skips the parts whose digests are equal. */
@NullMarked
package io.quorate.node.internal.pull;

import org.jspecify.annotations.NullMarked;
