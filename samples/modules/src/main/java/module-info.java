/** A program on the module path. */
module io.quorate.samples.modules {
    requires io.quorate;
    requires io.quorate.transport.direct;
    requires io.quorate.transport.grpc;

    // For the gRPC transport. A program with only the direct transport needs none of these.
    requires com.dynatrace.hash4j;
    requires com.google.common;
    requires org.slf4j;
}
