/** The clock that makes versions. */
@NullMarked
package io.quorate.version.internal;

import org.jspecify.annotations.NullMarked;
