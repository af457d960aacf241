/** Exit codes, failures, signals and logging, for all commands. */
@NullMarked
package io.quorate.cli.support.internal.program;

import org.jspecify.annotations.NullMarked;
