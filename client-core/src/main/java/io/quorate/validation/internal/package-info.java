/** Checks of options, and keys as they appear in messages. */
@NullMarked
package io.quorate.validation.internal;

import org.jspecify.annotations.NullMarked;
