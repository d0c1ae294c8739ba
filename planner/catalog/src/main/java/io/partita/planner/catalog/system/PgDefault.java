package io.partita.planner.catalog.system;

import io.partita.engine.api.table.ColumnDefault;
import io.partita.parser.StatementFormatter;
import io.partita.parser.syntax.Expression;
import io.partita.parser.syntax.TypeName;
import io.partita.planner.catalog.SequenceFunction;
import io.partita.planner.catalog.constraint.RuleText;
import io.partita.planner.catalog.dependency.TableSequences;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.function.FunctionLibrary;
import io.partita.planner.values.function.declaration.NamedFunction;
import io.partita.planner.values.session.Meaning;
import io.partita.planner.values.type.Domain;
import io.partita.planner.values.type.PostgresqlType;
import io.partita.planner.values.type.SqlType;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Spells a default as PostgreSQL does: {@code 'new'::text}. Rails and other clients recognize a constant by its cast. */
record PgDefault(SchemaObjects objects) {
    private static final Pattern NODE = Pattern.compile("(?s)\\{DEFAULT (\\d{1,10}) (.*)}");
    private static final Pattern NULL = Pattern.compile("NULL|CAST\\(NULL AS [\\w ]+\\)");
    private static final PgType TEXT = PgType.of(PostgresqlType.TEXT);

    private boolean isTyped() {
        return objects.execution().options().has(Meaning.TYPED_DEFAULTS);
    }

    /** Whether a column has a row in {@code pg_attrdef}. PostgreSQL keeps DEFAULT NULL only for a type with a size, or a domain. */
    boolean exists(PgAttribute column) {
        String stored = column.expression();
        return stored != null
                && !(isTyped()
                        && NULL.matcher(stored).matches()
                        && column.modifier() < 0
                        && ColumnTypeViews.domainOf(column) == null);
    }

    /** The {@code adbin} of a column. It only notes the type, so that a query parses no default that it leaves out. */
    @Nullable
    String node(PgAttribute column) {
        return isTyped() && column.column().generated() == null
                ? "{DEFAULT " + typeOf(column).oid() + " " + column.expression() + "}"
                : column.expression();
    }

    /** The type of the constant in a default, which a change of the column has left as it was. */
    private PgType typeOf(PgAttribute column) {
        PgType own = ColumnTypeViews.underlying(objects, column);
        String kept = column.relation() instanceof PgTable table
                ? table.notes().defaultTypes().get(column.column().name())
                : null;
        return kept == null
                ? own
                : objects.types().stream()
                        .filter(type -> type.user() != null
                                && type.user().name().equals(kept)
                                && type.isArray() == own.isArray())
                        .findFirst()
                        .orElse(own);
    }

    /** The text of a {@link #node}, or of any other expression of the catalog. */
    String ofNode(String node, boolean isPretty) {
        Matcher parts = NODE.matcher(node);
        if (parts.matches()) {
            return text(
                    parts.group(2), objects.type(Long.parseLong(parts.group(1))).orElse(TEXT), isPretty);
        }
        return PgText.expression(node, isPretty);
    }

    /** The default of a column in {@code information_schema}, or null. */
    @Nullable
    String of(PgAttribute column) {
        String stored = column.column().generated() == null && exists(column) ? column.expression() : null;
        return stored != null && isTyped() ? text(stored, typeOf(column), false) : stored;
    }

    @Nullable
    String of(Domain domain) {
        String stored = domain.byDefault();
        return stored != null && isTyped() ? text(stored, PgType.declared(domain.base()), false) : stored;
    }

    private String text(String stored, PgType type, boolean isPretty) {
        try {
            return text(RuleText.parse(stored), type, isPretty);
        } catch (QueryException unreadable) {
            // One such default must not hide the other columns.
            return PgText.expression(stored, isPretty);
        }
    }

    /** @param type of the place of the expression, or null if that is not known */
    private String text(Expression expression, @Nullable PgType type, boolean isPretty) {
        if (expression instanceof Expression.Cast cast && !cast.lenient()) {
            return cast(cast, type);
        } else if (expression instanceof Expression.FunctionCall call) {
            return call(call, type, isPretty);
        } else if (expression instanceof Expression.Arithmetic operation) {
            PgType operands = operation.operator() == Expression.ArithmeticOperator.CONCATENATE
                            && type != null
                            && !type.isArray()
                            && type.collation() != 0
                    ? TEXT
                    : null;
            String text = text(operation.left(), operands, false) + " "
                    + operation.operator().symbol() + " " + text(operation.right(), operands, false);
            return isPretty ? text : "(" + text + ")";
        } else if (expression instanceof Expression.ListLiteral list
                && type != null
                && type.isArray()
                && !list.elements().isEmpty()) {
            PgType element = objects.type(type.elementOid()).orElseThrow();
            return list.elements().stream()
                    .map(each -> text(each, each instanceof Expression.ListLiteral ? type : element, false))
                    .collect(Collectors.joining(", ", "ARRAY[", "]"));
        }
        return new PgConstant(objects.arguments()).of(expression, type).orElseGet(() -> asStored(expression, isPretty));
    }

    private static String asStored(Expression expression, boolean isPretty) {
        return PgText.expression(StatementFormatter.format(expression), isPretty);
    }

    private String cast(Expression.Cast cast, @Nullable PgType place) {
        TypeName single = cast.type().element().orElse(cast.type());
        PgType named = PgType.declared(single.name());
        PgType type = cast.type().element().isPresent() ? named.array() : named;
        int modifier = type.base().modifier(single.arguments());
        // A table stores the cast to an enum, or to a type with a stand-in, as one to text.
        boolean standsIn = place != null
                && type.base() == PostgresqlType.TEXT
                && type.isArray() == place.isArray()
                && (place.user() != null || !place.base().hasValues());
        if (cast.operand() instanceof Expression.StringLiteral literal) {
            return new PgConstant(objects.arguments()).of(literal.value(), standsIn ? place : type, modifier);
        } else if (cast.operand() instanceof Expression.ListLiteral list && type.isArray()) {
            PgType array = standsIn ? place : type;
            return list.elements().isEmpty() ? "ARRAY[]::" + array.text(modifier) : text(list, array, false);
        } else if (cast.operand() instanceof Expression.NullLiteral) {
            return "NULL::" + type.text(modifier);
        }
        String operand = text(cast.operand(), null, false);
        return operand.equals("CURRENT_TIMESTAMP") && type.base() == PostgresqlType.TIMESTAMP && modifier < 0
                ? "LOCALTIMESTAMP"
                : "(" + operand + ")::" + type.text(modifier);
    }

    /** PostgreSQL shows the name that a sequence has, whatever the default has written. */
    private Optional<String> drawing(Expression.FunctionCall call) {
        List<String> drawn = TableSequences.drawnBy(new ColumnDefault.Value(StatementFormatter.format(call)));
        return objects.sequences()
                .filter(sequence -> drawn.equals(List.of(sequence.name())))
                .findFirst()
                .map(sequence ->
                        "nextval('" + PgText.name(objects.nameOf(sequence)).replace("'", "''") + "'::regclass)");
    }

    private String call(Expression.FunctionCall call, @Nullable PgType type, boolean isPretty) {
        String name = call.name().text();
        if (RuleText.isSwitch(call)) {
            return text(call.arguments().get(0), type, isPretty);
        }
        if (name.equalsIgnoreCase(SequenceFunction.Kind.NEXTVAL.name())) {
            return drawing(call).orElseGet(() -> asStored(call, isPretty));
        }
        NamedFunction function = FunctionLibrary.find(name);
        if (function == null || function.signature().parameters().isEmpty()) {
            return asStored(call, isPretty);
        }
        List<String> arguments = IntStream.range(0, call.arguments().size())
                .mapToObj(place -> text(
                        call.arguments().get(place),
                        function.signature().parameter(place).expected() == SqlType.STRING ? TEXT : null,
                        false))
                .toList();
        return function.name().equals("AT_TIME_ZONE")
                ? "(" + String.join(" AT TIME ZONE ", arguments) + ")"
                : name.toLowerCase(Locale.ROOT) + "(" + String.join(", ", arguments) + ")";
    }
}
