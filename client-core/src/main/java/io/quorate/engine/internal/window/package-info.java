/**
 * Adapts the size of the send window, so that a client sends only what can be answered in time. {@link AdaptiveLimit} has the rules,
 * and {@link Pressure} is all that other code may ask. {@code WindowBaselineTest} shows what a change gains and loses.
 */
@NullMarked
package io.quorate.engine.internal.window;

import org.jspecify.annotations.NullMarked;
