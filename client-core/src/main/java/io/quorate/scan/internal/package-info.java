/** Walks over keys by quorum, for the scans of the API and of the commands. */
@NullMarked
package io.quorate.scan.internal;

import org.jspecify.annotations.NullMarked;
