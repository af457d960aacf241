/** Serves the requests of frames, for gRPC's stream and for the direct transport, and shares the event loops fairly. */
@NullMarked
package io.quorate.serving.internal.requests;

import org.jspecify.annotations.NullMarked;
