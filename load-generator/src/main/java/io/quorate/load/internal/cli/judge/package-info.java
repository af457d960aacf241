/** What every command that makes a load checks and remarks on. */
@NullMarked
package io.quorate.load.internal.cli.judge;

import org.jspecify.annotations.NullMarked;
