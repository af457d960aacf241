package io.quorate.transport.direct.internal.loop;

import io.quorate.ring.NodeDescriptor;
import io.quorate.transport.direct.DirectTransportOptions;
import io.quorate.transport.direct.internal.dial.Dialer;
import io.quorate.transport.internal.Backlog;
import io.quorate.transport.internal.Introduction;
import io.quorate.transport.internal.SilenceWatch;

/**
 * What all connections of a transport to one node share.
 *
 * @param node whom they dial
 * @param client who dials it
 * @param dialer the transport's
 * @param options the transport's
 * @param alarm the transport's
 * @param backlog the bytes that wait for this node
 */
public record Endpoint(
        NodeDescriptor node,
        Introduction client,
        Dialer dialer,
        DirectTransportOptions options,
        SilenceWatch.Alarm alarm,
        Backlog.Share backlog) {}
