/** An open target, and what commands do with it: write keys, read them, and show the state of the nodes. */
@NullMarked
package io.quorate.load.internal.cli.session;

import org.jspecify.annotations.NullMarked;
