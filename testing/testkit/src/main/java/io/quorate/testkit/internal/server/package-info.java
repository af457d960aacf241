/** Servers of others as processes of a test. */
@NullMarked
package io.quorate.testkit.internal.server;

import org.jspecify.annotations.NullMarked;
