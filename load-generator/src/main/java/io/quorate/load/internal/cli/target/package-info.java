/** {@code quorate targets}. */
@NullMarked
package io.quorate.load.internal.cli.target;

import org.jspecify.annotations.NullMarked;
