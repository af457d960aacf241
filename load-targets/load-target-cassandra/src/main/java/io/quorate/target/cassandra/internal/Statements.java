package io.quorate.target.cassandra.internal;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.DefaultConsistencyLevel;
import com.datastax.oss.driver.api.core.cql.PreparedStatement;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;

/** The statements of a load, prepared, each with its consistency level. */
record Statements(
        PreparedStatement get, PreparedStatement put, PreparedStatement putExpiring, PreparedStatement delete) {

    /**
     * A value that no load writes. A transaction needs a condition, and that the value is not this one always holds, also where there is none.
     */
    private static final String NEVER_A_VALUE = "0x8f1d6a0c5be24773b0c9e4a71f52d3689a";

    static Statements prepare(
            final CqlSession session, final String table, final Level reads, final Level writes, final boolean lwt) {
        final SimpleStatement get = SimpleStatement.newInstance("SELECT v FROM " + table + " WHERE k = ?")
                .setConsistencyLevel(lwt ? DefaultConsistencyLevel.SERIAL : reads.driverLevel());
        final SimpleStatement put = SimpleStatement.newInstance(
                lwt
                        ? "UPDATE " + table + " SET v = :v WHERE k = :k IF v != " + NEVER_A_VALUE
                        : "INSERT INTO " + table + " (k, v) VALUES (:k, :v)");
        final SimpleStatement putExpiring = SimpleStatement.newInstance("UPDATE " + table
                + " USING TTL :seconds SET v = :v WHERE k = :k" + (lwt ? " IF v != " + NEVER_A_VALUE : ""));
        final SimpleStatement delete =
                SimpleStatement.newInstance("DELETE FROM " + table + " WHERE k = ?" + (lwt ? " IF EXISTS" : ""));
        return new Statements(
                session.prepare(get),
                session.prepare(put.setConsistencyLevel(writes.driverLevel())),
                session.prepare(putExpiring.setConsistencyLevel(writes.driverLevel())),
                session.prepare(delete.setConsistencyLevel(writes.driverLevel())));
    }
}
