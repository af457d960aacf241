/** {@code quorate certs}. */
@NullMarked
package io.quorate.load.cli.certs;

import org.jspecify.annotations.NullMarked;
