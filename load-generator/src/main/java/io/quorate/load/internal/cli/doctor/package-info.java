/** {@code quorate doctor}. */
@NullMarked
package io.quorate.load.internal.cli.doctor;

import org.jspecify.annotations.NullMarked;
