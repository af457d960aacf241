/**
 * The coordinator: runs the quorum state machines over a transport. {@link io.quorate.engine.QuorumEngine} assembles
 * it from the packages below {@code internal}.
 */
@NullMarked
package io.quorate.engine;

import org.jspecify.annotations.NullMarked;
