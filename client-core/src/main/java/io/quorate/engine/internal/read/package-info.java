/** Makes gets cheaper: which replicas they ask, for what, and when they hedge. */
@NullMarked
package io.quorate.engine.internal.read;

import org.jspecify.annotations.NullMarked;
