package io.quorate.testkit.simulation;

import io.quorate.engine.internal.feed.Copy;
import io.quorate.engine.internal.feed.Feed;
import io.quorate.engine.internal.feed.Staleness;
import io.quorate.engine.internal.local.CopyReads;
import io.quorate.engine.internal.local.KeyState;
import io.quorate.metrics.OperationKind;
import io.quorate.time.Env;
import io.quorate.version.Version;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** A near cache of one key in a simulated client, without its table. */
final class NearReader {
    final ClientProcess client;
    final byte[] key;
    final boolean isAtomic;
    int loads;

    private final Feed feed;
    private final Env env;
    private Copy copy;
    private CompletableFuture<KeyState> result;

    NearReader(final ClientProcess client, final Feed feed, final byte[] key, final boolean isAtomic) {
        this.client = client;
        this.feed = feed;
        this.key = key;
        this.isAtomic = isAtomic;
        this.env = client.calls(1).env();
    }

    static Feed subscribe(final ClientProcess client, final Staleness staleness) {
        return client.engine().parts().feeds().subscribe(Crowd.KEY, staleness);
    }

    boolean isFresh() {
        return copy != null && copy.isFresh(env.nowNs(), env.wallMs());
    }

    CompletableFuture<KeyState> get() {
        if (!isFresh()) {
            drop();
            loads++;
            result = new CompletableFuture<>();
            copy = client.engine().parts().feeds().newCopy(feed, key, isAtomic);
            client.engine()
                    .parts()
                    .copyReads()
                    .read(
                            copy,
                            key,
                            isAtomic,
                            Crowd.TIMEOUT_NS,
                            handler(result::complete, result::completeExceptionally));
        }
        return result;
    }

    void drop() {
        if (copy != null) {
            copy.drop();
        }
    }

    static void watch(
            final ClientProcess client, final byte[] key, final boolean isAtomic, final Consumer<KeyState> onState) {
        client.engine().parts().watches().add(key, isAtomic, Crowd.TIMEOUT_NS, handler(onState, error -> {}));
    }

    static CopyReads.Handler handler(final Consumer<KeyState> onState, final Consumer<Throwable> onError) {
        return new CopyReads.Handler() {
            @Override
            public void onState(final KeyState state) {
                onState.accept(state);
            }

            @Override
            public void onError(final Throwable error) {
                onError.accept(error);
            }
        };
    }

    /** A put without its first phase, for a schedule that depends on when the value arrives. */
    static CompletableFuture<Version> store(final ClientProcess client, final byte[] key) {
        final Version version = client.engine().parts().newVersions().above(Version.NONE);
        final CompletableFuture<Version> end = new CompletableFuture<>();
        client.engine()
                .resume(
                        OperationKind.PUT,
                        key,
                        key,
                        version,
                        Crowd.TIMEOUT_NS,
                        (view, unused) -> {
                            if (view.error() == null) {
                                end.complete(version);
                            } else {
                                end.completeExceptionally(view.error());
                            }
                        },
                        end);
        return end;
    }

    /** The result is the write's version. */
    static CompletableFuture<Version> write(final ClientProcess client, final OperationKind kind, final byte[] key) {
        return client.calls(1)
                .begin(
                        kind,
                        key,
                        kind == OperationKind.PUT ? key : new byte[0],
                        false,
                        Crowd.TIMEOUT_NS,
                        null,
                        view -> new Version(view.timestamp(), view.writerId()));
    }
}
