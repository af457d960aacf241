/** The options of the commands that generate load. */
@NullMarked
package io.quorate.load.internal.cli.option.load;

import org.jspecify.annotations.NullMarked;
