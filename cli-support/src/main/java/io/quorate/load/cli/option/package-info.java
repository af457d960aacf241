/** Options that several commands share, and their checks. */
@NullMarked
package io.quorate.load.cli.option;

import org.jspecify.annotations.NullMarked;
