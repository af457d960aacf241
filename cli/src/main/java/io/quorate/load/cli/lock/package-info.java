/** The command that runs another one under a lease. */
@NullMarked
package io.quorate.load.cli.lock;

import org.jspecify.annotations.NullMarked;
