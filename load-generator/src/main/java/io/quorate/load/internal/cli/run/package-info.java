/** {@code quorate run}. */
@NullMarked
package io.quorate.load.internal.cli.run;

import org.jspecify.annotations.NullMarked;
