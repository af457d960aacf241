/**
 * The coordinator: runs the quorum state machines over a transport. {@link io.quorate.engine.internal.QuorumEngine} assembles
 * it from the packages below this one.
 */
@NullMarked
package io.quorate.engine.internal;

import org.jspecify.annotations.NullMarked;
