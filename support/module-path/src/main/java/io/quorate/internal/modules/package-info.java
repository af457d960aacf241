/** The service by which Java finds this module. Not for users. */
@NullMarked
package io.quorate.internal.modules;

import org.jspecify.annotations.NullMarked;
