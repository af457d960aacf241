/** The command that runs a local cluster. */
@NullMarked
package io.quorate.cli.internal.up;

import org.jspecify.annotations.NullMarked;
