package io.partita.jdbc.statement;

import io.partita.jdbc.error.SqlErrors;
import io.partita.jdbc.error.SqlState;
import io.partita.planner.catalog.SqlCatalog;
import io.partita.planner.plans.Plan;
import io.partita.planner.statements.PreparedQuery;
import io.partita.planner.values.type.SqlType;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A statement, and what to execute so that it returns its generated keys.
 *
 * @param returning the statement with RETURNING, be it its own; null if it returns no keys
 */
public record KeyedQuery(PreparedQuery query, @Nullable PreparedQuery returning) {
    /** Statements that write no items ignore the columns. */
    public static KeyedQuery of(PreparedQuery query, KeyColumns keys, SqlCatalog catalog) throws SQLException {
        try {
            if (keys != KeyColumns.NONE && query.plan() instanceof Plan.Writing writing) {
                List<String> attributes = keys.attributes(writing.write(), catalog);
                if (!attributes.isEmpty()) {
                    return new KeyedQuery(
                            query, writing.write().returned() == null ? query.returning(attributes) : query);
                }
            }
            return new KeyedQuery(query, null);
        } catch (RuntimeException failure) {
            throw SqlErrors.of(failure);
        }
    }

    /**
     * What to execute for a caller that wants a count. Its rows are the keys.
     *
     * @throws SQLException 07005 if the statement has other rows
     */
    public PreparedQuery forCount() throws SQLException {
        if (returning != null) {
            return returning;
        } else if (StatementKind.of(query).returnsRows()) {
            throw SqlErrors.of(
                    SqlState.WRONG_KIND_OF_RESULT,
                    "the statement returns rows; execute it with execute or executeQuery");
        }
        return query;
    }

    /** Tells both forms of the statement which parameters are dates or timestamps. */
    public void setTimeParameters(Map<Integer, SqlType> times) {
        query.setTimeParameters(times);
        if (returning != null) {
            returning.setTimeParameters(times);
        }
    }
}
