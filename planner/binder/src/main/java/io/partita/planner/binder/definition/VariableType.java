package io.partita.planner.binder.definition;

import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.table.ColumnDefinition;
import io.partita.parser.StatementParser;
import io.partita.parser.SyntaxException;
import io.partita.parser.script.Qualifiers;
import io.partita.parser.syntax.Expression;
import io.partita.parser.syntax.Position;
import io.partita.parser.syntax.TypeName;
import io.partita.planner.binder.context.Binding;
import io.partita.planner.binder.context.Literals;
import io.partita.planner.binder.context.ParameterSlots;
import io.partita.planner.binder.expression.CommonType;
import io.partita.planner.binder.expression.ExpressionBinder;
import io.partita.planner.binder.type.ResolvedType;
import io.partita.planner.catalog.SqlCatalog;
import io.partita.planner.catalog.column.ColumnRule;
import io.partita.planner.catalog.column.ColumnRules;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.expression.Arguments;
import io.partita.planner.values.expression.Conversions;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.implicit.JsonCoercion;
import io.partita.planner.values.row.Row;
import io.partita.planner.values.session.SessionOptions;
import io.partita.planner.values.type.CatalogForm;
import io.partita.planner.values.type.ColumnDescription;
import io.partita.planner.values.type.Domain;
import io.partita.planner.values.type.EnumType;
import io.partita.planner.values.type.Jsonb;
import io.partita.planner.values.type.SqlType;
import io.partita.planner.values.type.TypeFamily;
import io.partita.planner.values.type.ValueForm;
import java.time.Instant;
import java.util.Collections;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The type of a variable of a block, which takes values as a column of that type in a SQL table does. */
public final class VariableType {
    private static final Set<String> NAMES = Set.of("NAME", "SQL_IDENTIFIER");

    private final String name;
    private final boolean isOfCatalog;

    private final String text;
    private final ColumnRule rule;
    private final ColumnDescription description;
    private final boolean hasAnyScale;

    /** Checks the first argument against the domain; null for any other type. */
    private final @Nullable Scalar domainCheck;

    /**
     * Binds a declaration.
     *
     * @throws QueryException if there is no such type
     */
    public VariableType(String name, String written, SqlCatalog catalog, SessionOptions options) {
        this.name = name;
        String own = Qualifiers.inAnyDatabase(written);
        String word = own.strip()
                .replaceFirst("(?i)^(pg_catalog|information_schema)\\.", "")
                .toUpperCase(Locale.ROOT);
        ValueForm shown = Stream.of(CatalogForm.values())
                .filter(form -> form.name().equals(word))
                .map(ValueForm::shown)
                .findFirst()
                .orElse(ValueForm.NONE);
        if (word.equals("REGCLASS[]")) {
            throw new QueryException(
                    QueryErrorCode.NOT_SUPPORTED,
                    "a variable cannot be an array of regclass; declare TEXT[], and cast its elements");
        }
        this.isOfCatalog = shown.shownType() != null;
        this.text = isOfCatalog ? shown.shownType() : NAMES.contains(word) ? "TEXT" : own;
        TypeName type = parse(isOfCatalog ? "TEXT" : text);

        Binding binding = new Binding("", catalog, options, new ParameterSlots(), Literals.FIXED);
        ResolvedType resolved = ResolvedType.of(type, binding);
        ColumnDefinition declaration = new ColumnBinder(binding)
                .retyped(new ColumnDefinition(name, AttributeType.NULL, ""), resolved.builtIn());
        this.rule = ColumnRules.ofVariable(declaration, resolved.user() instanceof EnumType labels ? labels : null);
        ExpressionBinder expressions = new ExpressionBinder(binding, null);
        Scalar cast = expressions.bind(
                new Expression.Cast(new Expression.Parameter(0, Position.NONE), type, false, Position.NONE));
        ColumnDescription ofCast = expressions.types().describe(name, cast).inItsForm();
        this.description = isOfCatalog ? ofCast.withForm(shown) : ofCast;
        this.domainCheck = resolved.user() instanceof Domain ? cast : null;
        this.hasAnyScale =
                rule.type() == SqlType.NUMBER && resolved.builtIn().arguments().isEmpty();
    }

    private static TypeName parse(String text) {
        try {
            return StatementParser.parseType(text);
        } catch (SyntaxException malformed) {
            throw QueryException.of(
                    QueryErrorCode.SYNTAX, text + " is no type; name one such as INTEGER or TEXT", malformed);
        }
    }

    /** The type as a statement names it. */
    public String text() {
        return text;
    }

    /** Describes the variable while it has a value from a source. A NUMERIC without a declared scale shows that of its source. */
    public ColumnDescription describe(ColumnDescription source) {
        return hasAnyScale
                ? description.withForm(ValueForm.decimal(source.form().scale()))
                : description;
    }

    /** Whether only the catalog can convert a value for it. A variable of a type such as REGCLASS holds the name of its object. */
    public boolean needsCatalogFor(ColumnDescription source) {
        return isOfCatalog
                ? !text.equals(source.form().shownType())
                : source.form().shownType() != null && rule.type().stored() == AttributeType.N;
    }

    /** Whether it takes values of a type as they are. As in PL/pgSQL, it reads any other value from its text. */
    public boolean isAssignableFrom(SqlType source) {
        TypeFamily own = TypeFamily.of(rule.type());
        return source == SqlType.ANY
                || rule.type() == SqlType.ANY
                || ((own == null || source == SqlType.JSON)
                        ? CommonType.of(rule.type(), source) != SqlType.ANY || own == TypeFamily.DOCUMENT
                        : own == TypeFamily.of(source)
                                || own == TypeFamily.TEXT
                                || (own == TypeFamily.TIME && source.isTimestamp()));
    }

    /**
     * Returns what the variable holds for a value, or null for NULL.
     *
     * @throws QueryException if it does not take the value
     */
    public @Nullable AttributeValue assign(
            @Nullable AttributeValue value, ColumnDescription source, Arguments arguments) {
        AttributeValue held = value == null ? null : converted(value, source, arguments);
        if (domainCheck != null) {
            AttributeValue checked =
                    held != null && rule.type() == SqlType.JSON ? AttributeValue.of(Jsonb.text(held)) : held;
            AttributeValue unused = domainCheck.evaluate(
                    Row.EMPTY,
                    Arguments.of(
                            Collections.singletonList(checked),
                            Instant.EPOCH,
                            Objects.requireNonNull(arguments.execution())));
        }
        return held;
    }

    private @Nullable AttributeValue converted(AttributeValue value, ColumnDescription source, Arguments arguments) {
        try {
            AttributeValue given = source.isQuotedFor(rule.type()) ? JsonCoercion.TEXT.apply(value) : value;
            AttributeValue held = rule.assign(rule.ofColumn(given, source, arguments), arguments);
            // A column keeps the number that an attribute has for a time.
            return rule.type().isTemporal() && held instanceof AttributeValue.NumberValue
                    ? Conversions.convert(held, rule.type(), arguments)
                    : held;
        } catch (QueryException unfit) {
            throw unfit.reworded(String.valueOf(unfit.getMessage()).replace("column \"" + name, "variable \"" + name));
        }
    }
}
