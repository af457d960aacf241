/** Addresses and reserved names, which clients and nodes read alike. */
@NullMarked
package io.quorate.ring.internal;

import org.jspecify.annotations.NullMarked;
