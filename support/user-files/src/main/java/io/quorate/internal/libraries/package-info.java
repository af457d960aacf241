/** Puts the exceptions of libraries into words. Not for users: any release may change it. */
@NullMarked
package io.quorate.internal.libraries;

import org.jspecify.annotations.NullMarked;
