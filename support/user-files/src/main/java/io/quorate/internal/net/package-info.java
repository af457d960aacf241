/** Finds and reaches servers by their names. Not for users: any release may change it. */
@NullMarked
package io.quorate.internal.net;

import org.jspecify.annotations.NullMarked;
