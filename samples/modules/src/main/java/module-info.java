/** A program on the module path. */
module io.quorate.samples.modules {
    requires io.quorate;
    requires io.quorate.transport.direct;
    requires io.quorate.transport.grpc;

    // Java does not find these by itself: Quorate's jars have module names, but no module descriptors.
    requires com.dynatrace.hash4j;
    requires com.google.common;
    requires org.slf4j;
}
