package io.partita.planner.catalog.system;

import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.table.ColumnDefinition;
import io.partita.parser.StatementFormatter;
import io.partita.parser.syntax.Expression;
import io.partita.parser.syntax.Operands;
import io.partita.planner.catalog.column.ColumnRule;
import io.partita.planner.catalog.column.ColumnRules;
import io.partita.planner.values.expression.Arguments;
import io.partita.planner.values.implicit.IntervalStyle;
import io.partita.planner.values.implicit.PostgresqlText;
import io.partita.planner.values.type.DeclaredType;
import io.partita.planner.values.type.Jsonb;
import io.partita.planner.values.type.PostgresqlType;
import io.partita.planner.values.type.SqlType;
import io.partita.planner.values.type.TypeNames;
import io.partita.planner.values.type.ValueForm;
import java.math.BigDecimal;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Spells a literal as PostgreSQL's catalog does: the text of its value, and a cast unless that text shows the type. */
record PgConstant(Arguments arguments) {
    /** Returns nothing for an expression that is no literal, or whose type is not known. */
    Optional<String> of(Expression literal, @Nullable PgType type) {
        if (type != null
                && !type.isArray()
                && (type.base() == PostgresqlType.JSONB || type.base() == PostgresqlType.JSON)
                && !(literal instanceof Expression.StringLiteral || literal instanceof Expression.NullLiteral)) {
            return json(literal).map(text -> of(text, type, -1));
        } else if (literal instanceof Expression.TemporalLiteral time) {
            boolean hasZone = time.kind() == Expression.TemporalKind.TIMESTAMP
                    && time.text().matches(".*:.*[-+a-zA-Z].*");
            return of(
                    time.text(),
                    hasZone
                            ? PostgresqlType.TIMESTAMPTZ
                            : PostgresqlType.valueOf(time.kind().name()));
        } else if (literal instanceof Expression.IntervalLiteral interval) {
            return of(
                    interval.text() + interval.field().map(field -> " " + field).orElse(""), PostgresqlType.INTERVAL);
        } else if (literal instanceof Expression.BinaryLiteral bytes) {
            return of("\\x" + bytes.hex(), PostgresqlType.BYTEA);
        } else if (type != null && literal instanceof Expression.StringLiteral text) {
            return Optional.of(of(text.value(), type, -1));
        } else if (type != null && literal instanceof Expression.NullLiteral) {
            return Optional.of("NULL::" + name(type, -1));
        } else if (type != null
                && type.isArray()
                && literal instanceof Expression.ListLiteral list
                && list.elements().isEmpty()) {
            return Optional.of(of("{}", type, -1));
        }
        return number(literal)
                .flatMap(number -> of(
                        number.toPlainString(),
                        number.scale() == 0
                                ? PostgresqlType.of(ValueForm.of(number).type())
                                : PostgresqlType.NUMERIC));
    }

    private Optional<String> of(String written, PostgresqlType type) {
        return Optional.of(of(written, PgType.of(type), -1));
    }

    /** Spells a quoted literal of a type. */
    String of(String written, PgType type, int modifier) {
        String text = canonical(written, type);
        if (type.base() == PostgresqlType.BOOL && !type.isArray()) {
            return String.valueOf(text.equals("t"));
        }
        boolean showsType = (type.base() == PostgresqlType.INT4 && text.matches("\\d+"))
                || (type.base() == PostgresqlType.NUMERIC && modifier < 0 && text.matches("\\d+\\.\\d+"));
        return showsType ? text : "'" + text.replace("'", "''") + "'::" + name(type, modifier);
    }

    /** CHARACTER and BIT without a length would cut the value. */
    private static String name(PgType type, int modifier) {
        String name = type.text(modifier);
        if (modifier < 0 && type.base() == PostgresqlType.BPCHAR) {
            return name.replace("character", "bpchar");
        }
        return type.base() == PostgresqlType.BIT ? name.replace("bit", "bit varying") : name;
    }

    /** The text of what a column of the type stores for a literal. */
    private String canonical(String written, PgType type) {
        PostgresqlType base = type.base();
        boolean isText = TypeNames.find(base.name()) == null
                || !base.hasValues()
                || base.category() == 'S'
                || base == PostgresqlType.JSON;
        // A number keeps its scale, and a word such as 'now' has no lasting value.
        if (!type.isArray()
                && (isText || base == PostgresqlType.NUMERIC || (base.category() == 'D' && written.matches("\\D*")))) {
            return written;
        }
        String single = isText ? "TEXT" : base.name();
        String declared = type.isArray() ? DeclaredType.array(single, true) : single;
        SqlType sqlType = type.isArray() ? SqlType.LIST : Objects.requireNonNull(TypeNames.find(single));
        ColumnRule rule = ColumnRules.ofDeclared(new ColumnDefinition(
                "",
                Objects.requireNonNull(sqlType.stored()),
                declared,
                ColumnDefinition.Nullability.NULLABLE,
                null,
                null));
        AttributeValue value =
                Objects.requireNonNull(rule.assign(rule.ofText(AttributeValue.of(written), arguments), arguments));
        return Objects.requireNonNullElseGet(
                PostgresqlText.of(
                        base == PostgresqlType.INTERVAL ? IntervalStyle.shown(value, arguments.execution()) : value,
                        rule.literalType(),
                        ValueForm.of(sqlType, declared),
                        arguments::timeZone),
                () -> Jsonb.text(value));
    }

    private static Optional<BigDecimal> number(Expression literal) {
        if (literal instanceof Expression.Signed signed) {
            return number(signed.operand()).map(number -> signed.negative() ? number.negate() : number);
        }
        return literal instanceof Expression.NumberLiteral number ? Optional.of(number.value()) : Optional.empty();
    }

    /** The catalog calls maps, lists and sets JSONB. Returns nothing if a part is computed. */
    private static Optional<String> json(Expression literal) {
        if (literal instanceof Expression.MapLiteral map) {
            return joined(
                    map.entries().stream()
                            .map(entry -> json(entry.value())
                                    .map(value -> Jsonb.text(AttributeValue.of(entry.name())) + ":" + value)),
                    "{",
                    "}");
        } else if (literal instanceof Expression.ListLiteral || literal instanceof Expression.SetLiteral) {
            return joined(Operands.of(literal).stream().map(PgConstant::json), "[", "]");
        } else if (literal instanceof Expression.StringLiteral text) {
            return Optional.of(Jsonb.text(AttributeValue.of(text.value())));
        } else if (literal instanceof Expression.BooleanLiteral || literal instanceof Expression.NullLiteral) {
            return Optional.of(StatementFormatter.format(literal).toLowerCase(Locale.ROOT));
        }
        return number(literal).map(BigDecimal::toPlainString);
    }

    private static Optional<String> joined(Stream<Optional<String>> parts, String open, String close) {
        List<Optional<String>> all = parts.toList();
        return all.contains(Optional.empty())
                ? Optional.empty()
                : Optional.of(all.stream().flatMap(Optional::stream).collect(Collectors.joining(",", open, close)));
    }
}
