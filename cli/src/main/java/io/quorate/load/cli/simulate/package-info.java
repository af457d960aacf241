/** {@code quorate simulate}. */
@NullMarked
package io.quorate.load.cli.simulate;

import org.jspecify.annotations.NullMarked;
