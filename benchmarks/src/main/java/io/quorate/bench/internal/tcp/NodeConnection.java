package io.quorate.bench.internal.tcp;

import io.quorate.node.NodeReply;
import io.quorate.node.ReplySink;
import io.quorate.node.StorageNode;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/** Hands the requests of a {@link NodeTcpLoop} to a storage node. */
final class NodeConnection extends TcpConnection implements ReplySink {

    private final FramedSocket socket;
    private final StorageNode node;
    private final TcpRequest request = new TcpRequest();
    private final NodeReply reply = new NodeReply();

    NodeConnection(final FramedSocket socket, final StorageNode node) {
        super(socket);
        this.socket = socket;
        this.node = node;
    }

    @Override
    boolean answerNext() throws IOException {
        if (!socket.next()) {
            return false;
        }
        request.wrap(socket.in(), socket.frameAt(), socket.frameLength());
        node.handle(request, reply, this);
        return true;
    }

    @Override
    public void onReply(final NodeReply answer) {
        final int valueLength = answer.valueLength();
        final ByteBuffer out = socket.append(Frames.VALUE + valueLength)
                .putLong(request.requestId())
                .put((byte) answer.result())
                .putLong(answer.timestamp())
                .putLong(answer.writerId());
        out.put(out.position(), answer.bytes(), answer.valueOffset(), valueLength)
                .position(out.position() + valueLength);
    }

    @Override
    public void onFailure(final NodeReply answer, final int fate, final int code, final @Nullable String detail) {
        socket.append(Frames.VALUE)
                .putLong(request.requestId())
                .put(Frames.FAILED)
                .putLong(fate)
                .putLong(code);
    }
}
