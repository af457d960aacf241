/** Says what is wrong with the libraries that an application brings. Not for users: any release may change it. */
@NullMarked
package io.quorate.internal.libraries;

import org.jspecify.annotations.NullMarked;
