/** The command that shows who keeps a cluster busy. */
@NullMarked
package io.quorate.cli.internal.top;

import org.jspecify.annotations.NullMarked;
