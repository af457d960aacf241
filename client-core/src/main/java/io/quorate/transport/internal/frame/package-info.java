/**
 * The frame format: many requests to one node, or many of its replies, encoded back to back without an object for each.
 *
 * <p>{@code proto/STREAM.md} specifies every byte. Transports with a long-lived stream to a node send frames unchanged.
 */
@NullMarked
package io.quorate.transport.internal.frame;

import org.jspecify.annotations.NullMarked;
