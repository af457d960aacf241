package io.quorate.server.grpc.internal.server;

import com.google.protobuf.UnsafeByteOperations;
import io.quorate.proto.v1.SampleResponse;
import io.quorate.proto.v1.SampledCall;
import io.quorate.proto.v1.SampledClient;
import io.quorate.serving.internal.traffic.TrafficSample;
import io.quorate.serving.internal.traffic.TrafficSample.Call;
import io.quorate.serving.internal.traffic.TrafficSample.Client;
import io.quorate.serving.internal.traffic.TrafficSample.Counts;
import io.quorate.serving.internal.traffic.TrafficSample.Identity;
import io.quorate.serving.internal.traffic.TrafficSample.Use;
import io.quorate.transport.internal.Introduction;
import java.util.ArrayList;
import java.util.List;

/** Turns a {@link TrafficSample} into its message, and back. */
public final class TrafficMessages {
    private static final List<Use> USES = List.of(Use.values());

    private TrafficMessages() {}

    static SampleResponse of(final TrafficSample sample) {
        final SampleResponse.Builder out =
                SampleResponse.newBuilder().setElapsedNs(sample.elapsedNs()).setThreshold(sample.threshold());
        sample.clients().forEach(client -> out.addClients(of(client.identity(), client.counts())));
        for (final Call call : sample.calls()) {
            out.addCalls(SampledCall.newBuilder()
                    .setId(call.id())
                    .setWeight(call.weight())
                    .setUse(USES.indexOf(call.use()))
                    .setKey(UnsafeByteOperations.unsafeWrap(call.key()))
                    .setIsKeyCut(call.isKeyCut())
                    .setBytes(call.bytes())
                    .setClient(call.client()));
        }
        return out.build();
    }

    private static SampledClient of(final Identity client, final Counts counts) {
        return SampledClient.newBuilder()
                .setName(client.introduction().name())
                .setInstance(client.introduction().instance())
                .setRelease(client.release())
                .setHost(client.host())
                .setPort(client.port())
                .setPrincipal(client.principal())
                .setRequests(counts.requests())
                .setBytes(counts.bytes())
                .setRefusals(counts.refusals())
                .build();
    }

    public static TrafficSample in(final SampleResponse message) {
        final List<Call> calls = new ArrayList<>(message.getCallsCount());
        for (final SampledCall call : message.getCallsList()) {
            if (Integer.compareUnsigned(call.getUse(), USES.size()) < 0) {
                final boolean isListed = Integer.compareUnsigned(call.getClient(), message.getClientsCount()) < 0;
                calls.add(new Call(
                        call.getId(),
                        Math.max(1, call.getWeight()),
                        USES.get(call.getUse()),
                        call.getKey().toByteArray(),
                        call.getIsKeyCut(),
                        call.getBytes(),
                        isListed ? call.getClient() : TrafficSample.UNLISTED));
            }
        }
        return new TrafficSample(
                message.getElapsedNs(),
                message.getThreshold(),
                message.getClientsList().stream().map(TrafficMessages::in).toList(),
                calls);
    }

    private static Client in(final SampledClient client) {
        return new Client(
                new Identity(
                        new Introduction(client.getName(), client.getInstance()),
                        client.getRelease(),
                        client.getHost(),
                        client.getPort(),
                        client.getPrincipal()),
                new Counts(client.getRequests(), client.getBytes(), client.getRefusals()));
    }
}
