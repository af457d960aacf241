package io.quorate.comparison.internal.rounds;

import static io.netty.handler.flush.FlushConsolidationHandler.DEFAULT_EXPLICIT_FLUSH_AFTER_FLUSHES;

import io.lettuce.core.ClientOptions;
import io.lettuce.core.MaintNotificationsConfig;
import io.lettuce.core.TimeoutOptions;
import io.lettuce.core.protocol.ProtocolVersion;
import io.lettuce.core.resource.ClientResources;
import io.lettuce.core.resource.DefaultEventLoopGroupProvider;
import io.lettuce.core.resource.NettyCustomizer;
import io.netty.channel.Channel;
import io.netty.handler.flush.FlushConsolidationHandler;

/** The fastest settings of Lettuce, so that no comparison wins against its defaults. */
public final class TunedLettuce {

    /** Without all that costs time for each command: its timer, and what it takes to send it again on a new connection. */
    public static final ClientOptions OPTIONS = ClientOptions.builder()
            .timeoutOptions(TimeoutOptions.builder().timeoutCommands(false).build())
            .autoReconnect(false)
            .useHashIndexQueue(false)
            .maintNotificationsConfig(MaintNotificationsConfig.disabled())
            .protocolVersion(ProtocolVersion.RESP2)
            .build();

    private TunedLettuce() {}

    /** {@return so many event loops, for the caller to shut down} */
    public static ClientResources resources(final int loops) {
        return ClientResources.builder()
                .eventLoopGroupProvider(new DefaultEventLoopGroupProvider(loops))
                .nettyCustomizer(new NettyCustomizer() {
                    @Override
                    public void afterChannelInitialized(final Channel channel) {
                        // By default Lettuce flushes each command by itself, which costs it most of its throughput.
                        channel.pipeline()
                                .addFirst(new FlushConsolidationHandler(DEFAULT_EXPLICIT_FLUSH_AFTER_FLUSHES, true));
                    }
                })
                .build();
    }
}
