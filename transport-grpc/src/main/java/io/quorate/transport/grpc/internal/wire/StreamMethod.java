package io.quorate.transport.grpc.internal.wire;

import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import java.io.InputStream;

/** The gRPC method {@code quorate.v1.ReplicaStream/Operate}. Its messages are plain frames; see {@code proto/STREAM.md} for the format. */
public final class StreamMethod {
    public static final String SERVICE = "quorate.v1.ReplicaStream";

    /** Request header: the largest frame that the client accepts, in bytes. */
    public static final Metadata.Key<String> MAX_FRAME_BYTES =
            Metadata.Key.of("quorate-max-frame-bytes", Metadata.ASCII_STRING_MARSHALLER);

    /** Request header: the parts of an encoded ring state that the client reads, as bits. A node refuses a stream without it. */
    public static final Metadata.Key<String> RING_FLAGS =
            Metadata.Key.of("quorate-ring-flags", Metadata.ASCII_STRING_MARSHALLER);

    /** Response header: how many requests the node accepts at a time; it refuses more. */
    public static final Metadata.Key<String> MAX_OPERATIONS =
            Metadata.Key.of("quorate-max-operations", Metadata.ASCII_STRING_MARSHALLER);

    public static final MethodDescriptor<InputStream, InputStream> OPERATE =
            MethodDescriptor.<InputStream, InputStream>newBuilder()
                    .setType(MethodDescriptor.MethodType.BIDI_STREAMING)
                    .setFullMethodName(MethodDescriptor.generateFullMethodName(SERVICE, "Operate"))
                    .setRequestMarshaller(FrameStream.MARSHALLER)
                    .setResponseMarshaller(FrameStream.MARSHALLER)
                    .build();

    private static final int ALL_RING_FLAGS = 0xff;

    private StreamMethod() {}

    /** The headers with which a client opens a stream. */
    public static Metadata headersOfClient() {
        final Metadata headers = new Metadata();
        headers.put(RING_FLAGS, Integer.toString(ALL_RING_FLAGS));

        return headers;
    }
}
