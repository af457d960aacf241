/** The commands that list, export and import keys. */
@NullMarked
package io.quorate.cli.internal.data;

import org.jspecify.annotations.NullMarked;
