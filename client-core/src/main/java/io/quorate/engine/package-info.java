/** What a client reports: results for callbacks, and the state of its ring and nodes. */
@NullMarked
package io.quorate.engine;

import org.jspecify.annotations.NullMarked;
