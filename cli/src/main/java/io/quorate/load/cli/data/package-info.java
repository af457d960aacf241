/** The commands that list, export and import keys. */
@NullMarked
package io.quorate.load.cli.data;

import org.jspecify.annotations.NullMarked;
