package io.quorate.spring;

import io.quorate.url.internal.ClientUrl;
import io.quorate.url.internal.Parameter;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;

/**
 * Further parameters of the URL. They are not in {@link QuorateProperties}, whose constructor is released API.
 *
 * @param eventLoopThreads Event loops of the transport. Default: half the processors, 1 to 4.
 * @param keepAliveTime How long a connection may be silent before a ping. Default: 20s.
 * @param keepAliveTimeout How long a ping may go unanswered before its connection counts as broken. Default: 5s.
 * @param adaptiveWindow Whether the send window shrinks while the cluster is overloaded. Default: true.
 */
@ConfigurationProperties("quorate")
record QuorateTransportProperties(
        @Nullable Integer eventLoopThreads,
        @Nullable Duration keepAliveTime,
        @Nullable Duration keepAliveTimeout,
        @Nullable Boolean adaptiveWindow) {

    ClientUrl addTo(final ClientUrl base) {
        ClientUrl url = QuorateProperties.with(base, Parameter.EVENT_LOOP_THREADS, eventLoopThreads);
        url = QuorateProperties.with(url, Parameter.KEEP_ALIVE_TIME, keepAliveTime);
        url = QuorateProperties.with(url, Parameter.ADAPTIVE_WINDOW, adaptiveWindow);
        return QuorateProperties.with(url, Parameter.KEEP_ALIVE_TIMEOUT, keepAliveTimeout);
    }
}
