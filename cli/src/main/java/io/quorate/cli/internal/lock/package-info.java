/** The command that runs another one under a lease. */
@NullMarked
package io.quorate.cli.internal.lock;

import org.jspecify.annotations.NullMarked;
