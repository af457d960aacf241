/**
 * The client's side of rate limiters. Internal: it can change in any release.
 *
 * <p>A window is one atomic counter with a TTL. Within a window it grows, unless a closing client gives permits back. So a client may
 * remember what is left, if it checks a refusal now and then, and may take permits ahead of its calls. An {@link io.quorate.engine.internal.limit.Allowance} does both, and asks the cluster by a
 * {@link io.quorate.engine.internal.limit.PermitRequest}.
 */
@NullMarked
package io.quorate.engine.internal.limit;

import org.jspecify.annotations.NullMarked;
