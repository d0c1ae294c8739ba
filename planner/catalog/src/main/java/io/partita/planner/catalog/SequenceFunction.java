package io.partita.planner.catalog;

import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.system.StoredNames;
import io.partita.parser.syntax.Identifier;
import io.partita.parser.syntax.Position;
import io.partita.planner.catalog.constraint.RuleText;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.values.error.Permitted;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.expression.Arguments;
import io.partita.planner.values.expression.Conversions;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.ScalarFunction;
import io.partita.planner.values.expression.Truth;
import io.partita.planner.values.row.Row;
import io.partita.planner.values.session.DrawnNumbers;
import io.partita.planner.values.session.Meaning;
import io.partita.planner.values.type.NameLength;
import io.partita.planner.values.type.SqlType;
import java.util.ArrayList;
import java.util.List;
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
                ? name.substring(1, name.length() - 1).replace("\"\"", "\"")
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
        String name = kind == Kind.LASTVAL ? "" : meant(values.get(0), arguments);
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
            case PG_GET_SERIAL_SEQUENCE ->
                hasExactNames(arguments)
                        ? spelt(name, String.valueOf(name(values.get(1))))
                        : sequenceOf(name, String.valueOf(name(values.get(1))));
        };
    }

    /** The stored name of the sequence that an argument means, or the name of the table whose sequence is asked for. */
    private @Nullable String meant(AttributeValue written, Arguments arguments) {
        String name = name(written);
        if (name == null || kind == Kind.PG_GET_SERIAL_SEQUENCE) {
            return name;
        } else if (hasExactNames(arguments)) {
            name = catalog.sequences().orCut(name);
        }
        return SCHEMA.matcher(((AttributeValue.StringValue) written).value()).find()
                ? name
                : catalog.sequenceMeant(name);
    }

    private static boolean hasExactNames(Arguments arguments) {
        return arguments.execution() != null && arguments.execution().options().has(Meaning.EXACT_NAMES);
    }

    /** The sequence of a column as a definition has to name it. A view has none. */
    private AttributeValue spelt(String written, String column) {
        String table = catalog.hasTable(StoredNames.of(written)) ? written : NameLength.cut(written, NameLength.LIMIT);
        if (!(catalog.named(new Identifier(table, false, Position.NONE)) instanceof SqlTable found)) {
            return AttributeValue.nullValue();
        }
        AttributeValue stored =
                sequenceOf(table, found.column(column).isPresent() ? column : NameLength.cut(column, NameLength.LIMIT));
        Sequence sequence = stored instanceof AttributeValue.StringValue name && !StoredNames.isTemporary(name.value())
                ? Permitted.answer(() -> catalog.sequences().find(name.value()))
                        .findAny()
                        .orElse(null)
                : null;
        return sequence == null ? stored : AttributeValue.of("public." + RuleText.ofUnfoldedName(sequence.shown()));
    }

    private AttributeValue set(String name, AttributeValue number, boolean isTaken, DrawnNumbers drawn) {
        long value = ((AttributeValue.NumberValue) number).value().longValue();
        catalog.sequences().set(name, value, isTaken);
        if (isTaken) {
            drawn.set(name, value);
        }
        return number;
    }

    private AttributeValue sequenceOf(String table, String column) {
        String sequence = catalog.sequenceOf(catalog.table(new Identifier(table, false, Position.NONE)), column);
        return sequence == null ? AttributeValue.nullValue() : AttributeValue.of(sequence);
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
