package io.quorate;

import io.quorate.call.internal.ResultReader;
import io.quorate.call.internal.Values;
import io.quorate.engine.OperationView;
import io.quorate.version.Version;
import io.quorate.version.Versions;

/** Builds API results from decided operations. */
final class Results {

    static final ResultReader<GetResult> GET = view -> new GetResult(
            view.exists(),
            view.exists() ? Values.copyOf(view) : null,
            Values.versionOf(view.exists(), view.timestamp(), view.writerId()),
            view.confirmed());

    /** For a resumed put: the previous value may be its own, so it is reported as unknown. */
    static final ResultReader<PutResult> RESUMED_PUT =
            view -> new PutResult(version(view), Previous.UNKNOWN, view.superseded());

    static final ResultReader<DeleteResult> RESUMED_DELETE =
            view -> new DeleteResult(version(view), Previous.UNKNOWN, view.superseded());

    static final ResultReader<Version> VERSION = Results::version;

    static final ResultReader<PutResult> PUT =
            view -> new PutResult(version(view), previous(view, true), view.superseded());

    static final ResultReader<PutResult> PUT_WITHOUT_PREVIOUS =
            view -> new PutResult(version(view), previous(view, false), view.superseded());

    static final ResultReader<DeleteResult> DELETE =
            view -> new DeleteResult(version(view), previous(view, true), view.superseded());

    static final ResultReader<DeleteResult> DELETE_WITHOUT_PREVIOUS =
            view -> new DeleteResult(version(view), previous(view, false), view.superseded());

    private Results() {}

    static ResultReader<PutResult> put(final CallOptions options) {
        return options.wantPrevious() ? PUT : PUT_WITHOUT_PREVIOUS;
    }

    static ResultReader<DeleteResult> delete(final CallOptions options) {
        return options.wantPrevious() ? DELETE : DELETE_WITHOUT_PREVIOUS;
    }

    /** Derives the fate of {@code version} from a confirmed get. */
    static ResultReader<Fate> fateOf(final Version version) {
        return view -> {
            final int order =
                    Versions.compare(view.timestamp(), view.writerId(), version.timestamp(), version.writerId());
            return order == 0 ? Fate.COMMITTED : order > 0 ? Fate.SUPERSEDED : Fate.OPEN;
        };
    }

    private static Version version(final OperationView view) {
        return new Version(view.timestamp(), view.writerId());
    }

    private static Previous previous(final OperationView view, final boolean wanted) {
        if (!view.previousKnown()) {
            return Previous.UNKNOWN;
        }
        return new Previous(
                true,
                view.exists(),
                wanted && view.exists() ? Values.copyOf(view) : null,
                Values.versionOf(view.exists(), view.previousTimestamp(), view.previousWriterId()));
    }
}
