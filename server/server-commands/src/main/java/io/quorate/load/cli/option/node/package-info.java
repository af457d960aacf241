/** The options of the commands that run and administer nodes. */
@NullMarked
package io.quorate.load.cli.option.node;

import org.jspecify.annotations.NullMarked;
