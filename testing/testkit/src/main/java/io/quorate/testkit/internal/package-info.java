/** What Quorate's own tests and test servers share. */
@NullMarked
package io.quorate.testkit.internal;

import org.jspecify.annotations.NullMarked;
