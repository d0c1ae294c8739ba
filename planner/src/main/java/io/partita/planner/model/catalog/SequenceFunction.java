package io.partita.planner.model.catalog;

import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.table.ColumnDefault;
import io.partita.parser.syntax.Identifier;
import io.partita.parser.syntax.Position;
import io.partita.planner.model.error.QueryErrorCode;
import io.partita.planner.model.error.QueryException;
import io.partita.planner.model.expression.Arguments;
import io.partita.planner.model.expression.Conversions;
import io.partita.planner.model.expression.Row;
import io.partita.planner.model.expression.Scalar;
import io.partita.planner.model.expression.ScalarFunction;
import io.partita.planner.model.expression.Truth;
import io.partita.planner.model.session.DrawnNumbers;
import io.partita.planner.model.type.SqlType;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The functions that move or find sequences. */
public record SequenceFunction(Kind kind, SqlCatalog catalog) implements ScalarFunction {
    private static final Pattern SCHEMA = Pattern.compile("(?i)^\"?public\"?\\.");

    /** The name of a function, and how many arguments it takes. */
    public enum Kind {
        NEXTVAL(1, 1, "'sequence'"),
        SETVAL(2, 3, "'sequence', number [, taken]"),
        CURRVAL(1, 1, "'sequence'"),
        LASTVAL(0, 0, ""),
        PG_GET_SERIAL_SEQUENCE(2, 2, "'table', 'column'");

        public final int fewest;
        public final int most;

        public final String arguments;

        Kind(int fewest, int most, String arguments) {
            this.fewest = fewest;
            this.most = most;
            this.arguments = arguments;
        }

        public boolean movesSequence() {
            return this == NEXTVAL || this == SETVAL;
        }
    }

    /** The sequence of which a scalar is just the next number, or null. */
    public static @Nullable String numbering(Scalar scalar, Arguments arguments) {
        return scalar instanceof Scalar.Call call
                        && call.function() instanceof SequenceFunction function
                        && function.kind() == Kind.NEXTVAL
                ? name(call.operands().get(0).evaluate(Row.EMPTY, arguments))
                : null;
    }

    /** PostgreSQL reads such a text as a name, with its schema and its quotes. */
    public static @Nullable String name(@Nullable AttributeValue value) {
        if (!(value instanceof AttributeValue.StringValue text) || text.value().isEmpty()) {
            return null;
        }
        String name = SCHEMA.matcher(text.value()).replaceFirst("");
        return name.length() > 2 && name.startsWith("\"") && name.endsWith("\"")
                ? name.substring(1, name.length() - 1)
                : name;
    }

    @Override
    public String symbol() {
        return kind.name();
    }

    @Override
    public String toString() {
        return symbol();
    }

    @Override
    public boolean isDeterministic() {
        return false;
    }

    @Override
    public boolean isVolatile() {
        return kind != Kind.PG_GET_SERIAL_SEQUENCE;
    }

    @Override
    public SqlType resultType() {
        return kind == Kind.PG_GET_SERIAL_SEQUENCE ? SqlType.STRING : SqlType.BIGINT;
    }

    @Override
    public AttributeValue evaluate(List<Scalar> operands, Row row, Arguments arguments) {
        List<AttributeValue> values = new ArrayList<>();
        operands.forEach(operand -> values.add(operand.evaluate(row, arguments)));
        if (!values.stream().allMatch(Truth::isKnown)) {
            return AttributeValue.nullValue();
        }
        if (arguments.execution() != null) {
            arguments.execution().beforeEffect();
        }
        DrawnNumbers drawn = arguments.execution() == null
                ? new DrawnNumbers()
                : arguments.execution().drawn();
        String name = kind == Kind.LASTVAL ? "" : name(values.get(0));
        if (name == null) {
            throw new QueryException(QueryErrorCode.TYPE_MISMATCH, kind + " takes a name in single quotes");
        }
        return switch (kind) {
            case NEXTVAL -> {
                long number = catalog.sequences()
                        .take(
                                name,
                                1,
                                cost -> Optional.ofNullable(arguments.execution())
                                        .ifPresent(each -> each.addRequest(cost, 0, 0)))
                        .next();
                drawn.drew(name, number);
                yield AttributeValue.of(number);
            }
            case CURRVAL -> AttributeValue.of(drawn.current(name));
            case LASTVAL -> AttributeValue.of(drawn.current(null));
            case SETVAL ->
                set(
                        name,
                        Conversions.convert(values.get(1), SqlType.BIGINT, arguments),
                        values.size() < 3 || Truth.isTrue(values.get(2)),
                        drawn);
            case PG_GET_SERIAL_SEQUENCE -> sequenceOf(name, String.valueOf(name(values.get(1))));
        };
    }

    private AttributeValue set(String name, AttributeValue number, boolean isTaken, DrawnNumbers drawn) {
        long value = ((AttributeValue.NumberValue) number).value().longValue();
        catalog.sequences().change(name, sequence -> sequence.at(value, isTaken));
        if (isTaken) {
            drawn.set(name, value);
        }
        return number;
    }

    private AttributeValue sequenceOf(String table, String column) {
        SqlTable found = catalog.table(new Identifier(table, false, Position.NONE));
        ColumnDefault byDefault = found.columns().stream()
                .filter(each -> each.name().equalsIgnoreCase(column))
                .findFirst()
                .map(Column::byDefault)
                .orElse(null);
        if (byDefault instanceof ColumnDefault.Identity identity) {
            return AttributeValue.of(
                    Sequences.nameInRange(identity.sequence(), TableTraits.identityRange(found.definition())));
        }
        return found.rules().sequences().stream()
                .filter(name -> byDefault != null
                        && byDefault.clause().toLowerCase(Locale.ROOT).contains(name))
                .findFirst()
                .map(AttributeValue::of)
                .orElse(AttributeValue.nullValue());
    }

    /** How the functions that give numbers are called, for the catalog. */
    public static Stream<String> signatures() {
        return Stream.of(
                "NEXTVAL(sequence ANY) BIGINT",
                "SETVAL(sequence ANY, number BIGINT [, taken BOOLEAN]) BIGINT",
                "CURRVAL(sequence ANY) BIGINT",
                "LASTVAL() BIGINT");
    }
}
