/** Servers of others as processes of a test. */
@NullMarked
package io.quorate.testkit.server.internal;

import org.jspecify.annotations.NullMarked;
