/** {@code quorate node}. */
@NullMarked
package io.quorate.cli.internal.node;

import org.jspecify.annotations.NullMarked;
