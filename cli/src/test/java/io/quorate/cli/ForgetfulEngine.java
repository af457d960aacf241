package io.quorate.cli;

import io.quorate.node.NodeReply;
import io.quorate.node.StorageEngine;
import io.quorate.testkit.ForwardingEngine;
import io.quorate.transport.ReplicaReply;
import io.quorate.transport.ReplicaRequest;
import java.nio.charset.StandardCharsets;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Keeps the first value of each key, and says of each later one that it is stored, which it is not. */
final class ForgetfulEngine extends ForwardingEngine {

    private final Set<String> written = ConcurrentHashMap.newKeySet();

    ForgetfulEngine(final StorageEngine engine) {
        super(engine);
    }

    @Override
    public void store(final ReplicaRequest request, final NodeReply reply) {
        final byte[] key = new byte[request.keyLength()];
        request.bytes().get(request.keyOffset(), key, 0, key.length);
        if (written.add(new String(key, StandardCharsets.UTF_8))) {
            super.store(request, reply);
        } else {
            reply.setHeld(ReplicaReply.STORED, request.timestamp(), request.writerId());
            reply.setPrevious(ReplicaReply.ABSENT, 0, 0);
            reply.complete();
        }
    }
}
