/** {@code quorate get}, {@code put}, {@code delete}, {@code purge} and {@code ring}. */
@NullMarked
package io.quorate.cli.internal.operation;

import org.jspecify.annotations.NullMarked;
