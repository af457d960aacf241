/**
 * An operation from start to end. A get begins in {@code OperationStart}, runs in an {@code OperationSlot}, gets its
 * replies through its {@code Shard}, and may end in {@code ReadRepairer}.
 */
@NullMarked
package io.quorate.engine.internal.operation;

import org.jspecify.annotations.NullMarked;
