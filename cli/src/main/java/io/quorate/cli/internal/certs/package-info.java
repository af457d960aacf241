/** {@code quorate certs}. */
@NullMarked
package io.quorate.cli.internal.certs;

import org.jspecify.annotations.NullMarked;
