package io.quorate.transport.grpc.internal.netty;

import java.lang.reflect.Method;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stops gRPC from loading Netty's native library if the JDK would print a warning about it.
 *
 * <p>gRPC loads the library when its classes are initialised, whether it is used or not. From JDK 24 on, native access needs
 * {@code --enable-native-access} or an entry in the manifest of the program's jar. Without that, this class tells Netty not to use the library,
 * unless the user has set the property.
 */
public final class NettyNatives {
    /** Netty's own property, with its name in the shaded jar. */
    static final String PROPERTY = "io.grpc.netty.shaded.io.netty.transport.noNative";

    /** The same for TLS, which then uses the JDK's. */
    private static final String TLS_PROPERTY = "io.grpc.netty.shaded.io.netty.handler.ssl.noOpenSsl";

    private static final Logger LOG = LoggerFactory.getLogger(NettyNatives.class);
    private static final int FIRST_JDK_THAT_WARNS = 24;

    private NettyNatives() {}

    /** Call this before any class of gRPC's Netty transport is initialised. */
    public static void avoidWarning() {
        if (Runtime.version().feature() >= FIRST_JDK_THAT_WARNS
                && System.getProperty(PROPERTY) == null
                && !isNativeAccessAllowed()) {
            System.setProperty(PROPERTY, "true");
            System.setProperty(TLS_PROPERTY, "true");
        }
    }

    /** Uses reflection, because the method is new in JDK 22. gRPC's jar and this one are in the same module, usually the unnamed one. */
    private static boolean isNativeAccessAllowed() {
        try {
            final Method method = Module.class.getMethod("isNativeAccessEnabled");
            return (boolean) method.invoke(io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder.class.getModule());
        } catch (final ReflectiveOperationException e) {
            LOG.debug("cannot tell whether native access is allowed, so none is made", e);
            return false;
        }
    }
}
