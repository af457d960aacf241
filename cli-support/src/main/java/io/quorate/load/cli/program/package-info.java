/** Exit codes, failures, signals and logging, for all commands. */
@NullMarked
package io.quorate.load.cli.program;

import org.jspecify.annotations.NullMarked;
