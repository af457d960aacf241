/** The command that runs a local cluster. */
@NullMarked
package io.quorate.load.cli.up;

import org.jspecify.annotations.NullMarked;
