/**
 * The client's side of the change feed, and the rule by which a local copy is fresh. Internal: it can change in any release.
 *
 * <p>{@code Feeds} asks each node, for each {@code Feed}, what has changed. Notices drop the {@code Copies} of their keys. Each answer extends
 * that node's {@code Span}, and a gap begins a new one. {@code Copy} has the rule.
 */
@NullMarked
package io.quorate.engine.internal.feed;

import org.jspecify.annotations.NullMarked;
