/** The checkers behind a history. */
@NullMarked
package io.quorate.testkit.check.internal;

import org.jspecify.annotations.NullMarked;
