package io.partita.tck.documentation;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.error.Throttling;
import io.partita.engine.server.error.CancellationReason;
import io.partita.engine.server.error.ErrorType;
import io.partita.jdbc.error.SqlErrors;
import io.partita.jdbc.error.SqlState;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.session.Execution.Warning;
import io.partita.session.block.BlockError;
import java.io.IOException;
import java.lang.reflect.Field;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** The page of errors has a row for each code that the driver or the server can give, and for no other. */
class ErrorsPageTest {
    private static final Pattern ROW = Pattern.compile("\\| `([^`]+)` \\|.*");

    @Test
    void hasEverySqlState() throws IOException, IllegalAccessException {
        Set<String> codes = new TreeSet<>();
        for (SqlState state : SqlState.values()) {
            codes.add(state.code());
        }
        for (QueryErrorCode code : QueryErrorCode.values()) {
            codes.add(code.sqlState());
        }
        for (ErrorCode code : ErrorCode.values()) {
            codes.add(SqlErrors.of(new StoreException(code, "of the store")).getSQLState());
        }
        for (BlockError error : BlockError.values()) {
            codes.add(error.sqlState());
        }
        codes.add(SqlTable.UNREADABLE_SCHEMA);
        for (Field warning : Warning.class.getFields()) {
            assertThat(codes.add((String) warning.get(null)))
                    .as("%s has a code of its own", warning.getName())
                    .isTrue();
        }
        assertThat(rows("## SQLSTATEs")).isEqualTo(codes);
    }

    @Test
    void hasEveryErrorOfTheServer() throws IOException {
        Set<String> types = new TreeSet<>();
        for (ErrorType type : ErrorType.values()) {
            types.add(type.simpleName());
        }

        assertThat(rows("## Errors of the server")).isEqualTo(types);
    }

    @Test
    void hasEveryReasonOfACancelledTransaction() throws IOException {
        Set<String> reasons = new TreeSet<>(Set.of(CancellationReason.NONE.code()));
        for (ErrorCode code : ErrorCode.values()) {
            reasons.add(CancellationReason.of(new StoreException(code, "of the store"))
                    .code());
        }

        reasons.add(CancellationReason.of(
                        new StoreException(new Throttling(Throttling.Cause.PROVISIONED, true, "table", null, true)))
                .code());

        assertThat(rows("## Codes within an answer")).isEqualTo(reasons);
    }

    /** The first cells of the tables between this heading and the next one of its kind. */
    private static Set<String> rows(String heading) throws IOException {
        Set<String> rows = new TreeSet<>();
        Page.at("docs/sql/errors.md").lines().stream()
                .dropWhile(line -> !line.equals(heading))
                .skip(1)
                .takeWhile(line -> !line.startsWith("## "))
                .map(ROW::matcher)
                .filter(Matcher::matches)
                .forEach(row -> rows.add(row.group(1)));
        return rows;
    }
}
