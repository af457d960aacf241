package io.quorate.redis.internal;

import io.quorate.internal.libraries.Jars;
import java.util.List;

/**
 * Netty 4.1 and 4.2 both do, but Maven mixes them if an application names only some of the jars of 4.1. Netty itself then fails for a missing
 * class.
 */
final class NettyJars {
    private static final String NEW_IN_TRANSPORT = "io.netty.channel.IoHandler";
    private static final String NEW_IN_COMMON = "io.netty.util.concurrent.ThreadAwareExecutor";
    private static final List<String> ONE_CLASS_PER_JAR = List.of(
            "io.netty.util.AttributeKey",
            "io.netty.buffer.ByteBuf",
            "io.netty.channel.Channel",
            "io.netty.handler.ssl.SslHandler");

    private NettyJars() {}

    /** Throws an {@link IllegalStateException} if the transport of 4.2 would meet the base of 4.1. */
    static void requireFit(final ClassLoader loader) {
        if (Jars.has(loader, NEW_IN_TRANSPORT) && !Jars.has(loader, NEW_IN_COMMON)) {
            throw new IllegalStateException(
                    "the jars of Netty must all be of 4.1 or all of 4.2. Found: " + Jars.of(loader, ONE_CLASS_PER_JAR)
                            + ". Import io.netty:netty-bom with the version that you want");
        }
    }
}
