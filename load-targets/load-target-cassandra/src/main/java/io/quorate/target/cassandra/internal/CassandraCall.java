package io.quorate.target.cassandra.internal;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.cql.AsyncResultSet;
import com.datastax.oss.driver.api.core.cql.BoundStatement;
import com.datastax.oss.driver.api.core.cql.Row;
import io.quorate.target.Outcome;
import io.quorate.target.Target;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** One operation at a time. Copies its arrays, since the driver reads them later, on a thread of its own. */
final class CassandraCall implements Target.Call, BiConsumer<@Nullable AsyncResultSet, @Nullable Throwable> {

    private final CqlSession session;
    private final Statements statements;
    private final boolean isConditional;
    private final Target.Completion completion;
    private boolean isGet;

    CassandraCall(
            final CqlSession session,
            final Statements statements,
            final boolean isConditional,
            final Target.Completion completion) {
        this.session = session;
        this.statements = statements;
        this.isConditional = isConditional;
        this.completion = completion;
    }

    @Override
    public void get(final byte[] key) {
        send(statements.get().bind(ByteBuffer.wrap(key.clone())), true);
    }

    @Override
    public void put(final byte[] key, final byte[] value, final int valueLength) {
        final ByteBuffer name = ByteBuffer.wrap(key.clone());
        final ByteBuffer content = ByteBuffer.wrap(Arrays.copyOf(value, valueLength));
        // The conditional statement binds the value before the key.
        send(
                isConditional
                        ? statements.put().bind(content, name)
                        : statements.put().bind(name, content),
                false);
    }

    /** Cassandra counts from the start of the second in which it gets a write, so the TTL is a second longer. */
    @Override
    public void putExpiring(final byte[] key, final byte[] value, final int valueLength, final long ttlMs) {
        final int seconds = (int) Math.min(Integer.MAX_VALUE, TimeUnit.MILLISECONDS.toSeconds(ttlMs - 1) + 2);
        final ByteBuffer content = ByteBuffer.wrap(Arrays.copyOf(value, valueLength));
        send(statements.putExpiring().bind(seconds, content, ByteBuffer.wrap(key.clone())), false);
    }

    @Override
    public void delete(final byte[] key) {
        send(statements.delete().bind(ByteBuffer.wrap(key.clone())), false);
    }

    @SuppressWarnings("FutureReturnValueIgnored") // accept() hears of the end
    private void send(final BoundStatement statement, final boolean get) {
        isGet = get;
        final CompletionStage<AsyncResultSet> end;
        try {
            end = session.executeAsync(statement);
        } catch (final RuntimeException e) {
            accept(null, e);
            return;
        }
        end.whenComplete(this);
    }

    @Override
    public void accept(final @Nullable AsyncResultSet result, final @Nullable Throwable thrown) {
        if (result == null) {
            final Throwable cause =
                    Failures.cause(thrown == null ? new IllegalStateException("neither result nor error") : thrown);
            completion.onDone(session.isClosed() ? Outcome.ABORTED : Failures.outcome(cause), Failures.text(cause));
            return;
        }
        if (!isGet) {
            completion.onDone(Outcome.OK, null);
            return;
        }
        final Row row = result.one();
        final ByteBuffer value = row == null ? null : row.getByteBuffer(0);
        if (value == null) {
            completion.onDone(Outcome.ABSENT, null);
            return;
        }
        completion.onValue(value, value.position(), value.remaining());
        completion.onDone(Outcome.OK, null);
    }
}
