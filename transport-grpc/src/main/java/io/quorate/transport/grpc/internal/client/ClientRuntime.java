package io.quorate.transport.grpc.internal.client;

import io.quorate.transport.grpc.GrpcTransportOptions;
import io.quorate.transport.grpc.internal.client.channel.Channels;
import io.quorate.transport.grpc.internal.client.message.TimeoutHeader;
import io.quorate.transport.grpc.internal.client.message.UnaryRequests;
import io.quorate.transport.grpc.internal.netty.TransportThreads;
import io.quorate.transport.internal.Backlog;
import io.quorate.transport.internal.SilenceWatch;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * What the connections of one transport share: options, clock, event loops, channels and counters.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class ClientRuntime {

    private final GrpcTransportOptions options;
    private final LongSupplier clock;
    private final Channels channels;
    private final TransportThreads threads;
    private final Backlog backlog;
    private final SilenceWatch.Alarm alarm = new SilenceWatch.Alarm();
    private final Traffic traffic = new Traffic();
    private final UnaryRequests unaryRequests = new UnaryRequests();
    private final TimeoutHeader timeouts = new TimeoutHeader();

    public ClientRuntime(final GrpcTransportOptions options, final LongSupplier clock, final Channels channels) {
        this.options = options;
        this.clock = clock;
        this.channels = channels;
        this.threads = channels.threads();
        this.backlog = new Backlog(options.maxValueBytesInFlightPerNode(), clock);
    }

    public Channels channels() {
        return channels;
    }

    GrpcTransportOptions options() {
        return options;
    }

    Backlog backlog() {
        return backlog;
    }

    SilenceWatch.Alarm alarm() {
        return alarm;
    }

    TransportThreads threads() {
        return threads;
    }

    UnaryRequests unaryRequests() {
        return unaryRequests;
    }

    TimeoutHeader timeouts() {
        return timeouts;
    }

    public Traffic traffic() {
        return traffic;
    }

    long nowNs() {
        return clock.getAsLong();
    }

    public void onLoop(final Runnable task) {
        try {
            threads.group().execute(task);
        } catch (final RejectedExecutionException e) {
            if (!channels.isClosing()) {
                throw e;
            }
        }
    }

    @SuppressWarnings("FutureReturnValueIgnored") // the task tells its end itself
    void onLoopAfter(final long delayNs, final Runnable task) {
        try {
            threads.group().schedule(task, delayNs, TimeUnit.NANOSECONDS);
        } catch (final RejectedExecutionException e) {
            if (!channels.isClosing()) {
                throw e;
            }
        }
    }
}
