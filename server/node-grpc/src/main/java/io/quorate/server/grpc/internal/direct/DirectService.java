package io.quorate.server.grpc.internal.direct;

import io.quorate.node.StorageNode;
import io.quorate.server.grpc.GrpcNodeServerOptions;
import io.quorate.serving.internal.access.Access;
import io.quorate.serving.internal.access.NodeHandler;
import io.quorate.serving.internal.limits.AddressLimits;
import io.quorate.serving.internal.limits.ClientLimits;
import io.quorate.serving.internal.limits.MessageBudget;
import org.jspecify.annotations.Nullable;

/**
 * What a node offers to direct clients, and on which terms. All of it is shared with gRPC.
 *
 * @param storage the node itself, for the work that a frame shares
 * @param node handles requests
 * @param access who may do what; null if everybody may do everything
 * @param addresses what each address has under way
 * @param clients what one client may have under way
 * @param budget the memory for large frames
 * @param maxFrameBytes the largest request
 * @param maxAgeNs how long a client may use one login; {@link Long#MAX_VALUE} if there is none
 * @param options the other limits
 */
public record DirectService(
        StorageNode storage,
        NodeHandler node,
        @Nullable Access access,
        AddressLimits addresses,
        ClientLimits clients,
        MessageBudget budget,
        int maxFrameBytes,
        long maxAgeNs,
        GrpcNodeServerOptions options) {

    boolean hasRights() {
        return access != null;
    }
}
