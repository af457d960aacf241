/**
 * Adapts the size of the send window, so that a client sends only what can be answered in time. {@link AdaptiveLimit} has the rules.
 */
@NullMarked
package io.quorate.engine.internal.window;

import org.jspecify.annotations.NullMarked;
