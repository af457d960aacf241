/** What exceptions carry for the client itself. Internal: it can change in any release. */
@NullMarked
package io.quorate.error.internal;

import org.jspecify.annotations.NullMarked;
