/** Options that several commands share, and their checks. */
@NullMarked
package io.quorate.cli.support.internal.option;

import org.jspecify.annotations.NullMarked;
