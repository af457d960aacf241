/** {@code quorate load}. */
@NullMarked
package io.quorate.load.internal.cli.load;

import org.jspecify.annotations.NullMarked;
