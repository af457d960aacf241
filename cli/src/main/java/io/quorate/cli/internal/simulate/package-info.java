/** {@code quorate simulate}. */
@NullMarked
package io.quorate.cli.internal.simulate;

import org.jspecify.annotations.NullMarked;
