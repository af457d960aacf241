/** The options of the commands that run and administer nodes. */
@NullMarked
package io.quorate.cli.internal.options;

import org.jspecify.annotations.NullMarked;
