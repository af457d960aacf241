/** {@code quorate node}. */
@NullMarked
package io.quorate.load.cli.node;

import org.jspecify.annotations.NullMarked;
