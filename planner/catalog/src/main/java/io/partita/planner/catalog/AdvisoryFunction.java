package io.partita.planner.catalog;

import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.PrimaryKey;
import io.partita.engine.api.lock.Lock;
import io.partita.engine.api.lock.LockMode;
import io.partita.engine.api.system.SystemTable;
import io.partita.parser.syntax.Position;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.expression.Arguments;
import io.partita.planner.values.expression.Conversions;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.ScalarFunction;
import io.partita.planner.values.expression.Truth;
import io.partita.planner.values.row.Row;
import io.partita.planner.values.session.AdvisoryLocks;
import io.partita.planner.values.session.Execution;
import io.partita.planner.values.session.LockHolders;
import io.partita.planner.values.type.SqlType;
import java.time.Duration;
import java.util.List;
import java.util.StringJoiner;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** One of PostgreSQL's functions for advisory locks. Its name says what it does. */
public record AdvisoryFunction(String symbol, SqlCatalog catalog) implements ScalarFunction {
    private static final Pattern NAMES =
            Pattern.compile("PG_((TRY_)?ADVISORY_(XACT_)?LOCK(_SHARED)?|ADVISORY_UNLOCK(_SHARED|_ALL)?)");

    /** Stands for PostgreSQL's void, which has the same text. */
    private static final AttributeValue NOTHING = AttributeValue.of("");

    /** The function of a name in capitals, or null. */
    public static @Nullable AdvisoryFunction find(String name, SqlCatalog catalog) {
        return NAMES.matcher(name).matches() ? new AdvisoryFunction(name, catalog) : null;
    }

    public static QueryException misplaced(Position position) {
        return new QueryException(
                QueryErrorCode.NOT_SUPPORTED,
                "advisory locks need a SELECT that writes and locks nothing else; call the function in a statement of its own",
                position);
    }

    public boolean isOfTransaction() {
        return symbol.contains("XACT");
    }

    public boolean takesKey() {
        return !symbol.endsWith("ALL");
    }

    @Override
    public String toString() {
        return symbol;
    }

    @Override
    public boolean isDeterministic() {
        return false;
    }

    @Override
    public boolean isVolatile() {
        return true;
    }

    @Override
    public SqlType resultType() {
        return symbol.contains("TRY") || (symbol.contains("UNLOCK") && takesKey()) ? SqlType.BOOLEAN : SqlType.STRING;
    }

    @Override
    public AttributeValue evaluate(List<Scalar> operands, Row row, Arguments arguments) {
        Execution execution = arguments.execution();
        AdvisoryLocks holder = execution == null ? null : execution.advisoryLocks();
        if (holder == null) {
            throw misplaced(Position.NONE);
        } else if (!takesKey()) {
            ((AdvisoryLocks.OfConnection) holder).unlockAll();
            return NOTHING;
        }
        StringJoiner key = new StringJoiner(", ");
        for (Scalar operand : operands) {
            AttributeValue value = operand.evaluate(row, arguments);
            if (!Truth.isKnown(value)) {
                return AttributeValue.nullValue();
            }
            key.add(((AttributeValue.NumberValue) Conversions.convert(value, SqlType.BIGINT, arguments))
                    .value()
                    .toBigInteger()
                    .toString());
        }
        // It counts as a row of the table of locks, so the rights on that table and the prefix apply.
        Lock lock = new Lock(
                SystemTable.ROW_LOCKS.tableName(),
                PrimaryKey.of(AttributeValue.of(key.toString())),
                symbol.endsWith("SHARED") ? LockMode.FOR_SHARE : LockMode.FOR_NO_KEY_UPDATE);
        try {
            if (symbol.contains("UNLOCK")) {
                return AttributeValue.of(((AdvisoryLocks.OfConnection) holder).unlock(lock));
            } else if (symbol.contains("TRY")) {
                return AttributeValue.of(holder.lock(lock, Duration.ZERO, execution));
            } else if (holder.lock(lock, execution.options().transactions().lockTimeout(), execution)) {
                return NOTHING;
            }
        } catch (StoreException failure) {
            throw QueryException.of(failure);
        }
        throw new QueryException(
                QueryErrorCode.LOCK_NOT_AVAILABLE,
                "the advisory lock " + key + " is taken"
                        + LockHolders.text(execution.session(), catalog.store(), List.of(lock))
                        + "; try again, or raise lockTimeout");
    }

    /** How the functions are called, for the catalog. */
    public static Stream<String> signatures() {
        return Stream.concat(
                Stream.of("PG_ADVISORY_UNLOCK_ALL() STRING"),
                Stream.of(
                                "PG_ADVISORY_LOCK() STRING",
                                "PG_ADVISORY_XACT_LOCK() STRING",
                                "PG_TRY_ADVISORY_LOCK() BOOLEAN",
                                "PG_TRY_ADVISORY_XACT_LOCK() BOOLEAN",
                                "PG_ADVISORY_UNLOCK() BOOLEAN")
                        .flatMap(call -> Stream.of(call, call.replace("(", "_SHARED(")))
                        .flatMap(call -> Stream.of(
                                call.replace("()", "(key BIGINT)"),
                                call.replace("()", "(high INTEGER, low INTEGER)"))));
    }
}
