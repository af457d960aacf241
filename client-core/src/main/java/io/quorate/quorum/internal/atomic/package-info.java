/** The protocol of atomic keys, as state machines: CASPaxos from a promise and a state per key. */
@NullMarked
package io.quorate.quorum.internal.atomic;

import org.jspecify.annotations.NullMarked;
