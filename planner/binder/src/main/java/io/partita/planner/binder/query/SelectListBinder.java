package io.partita.planner.binder.query;

import io.partita.parser.syntax.Arrows;
import io.partita.parser.syntax.Expression;
import io.partita.parser.syntax.Identifier;
import io.partita.parser.syntax.Query.AllColumns;
import io.partita.parser.syntax.Query.Output;
import io.partita.parser.syntax.Query.SelectItem;
import io.partita.planner.binder.context.Binding;
import io.partita.planner.binder.context.BindingRefusals;
import io.partita.planner.binder.expression.ExpressionBinder;
import io.partita.planner.binder.expression.ScalarTypes;
import io.partita.planner.binder.scope.DocumentPlace;
import io.partita.planner.binder.syntax.ColumnLabels;
import io.partita.planner.binder.table.TableScope;
import io.partita.planner.binder.table.ViewOutputs;
import io.partita.planner.catalog.table.Column;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.type.ColumnDescription;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** What a SELECT or RETURNING puts out, and how its columns are named. */
public final class SelectListBinder {

    private final @Nullable TableScope scope;
    private final ExpressionBinder expressions;
    private final ScalarTypes types;

    public SelectListBinder(@Nullable TableScope scope, ExpressionBinder expressions) {

        this.scope = scope;
        this.expressions = expressions;
        this.types = new ScalarTypes(scope);
    }

    /** One bound item. */
    public record Item(Scalar scalar, ColumnDescription column, Optional<Identifier> alias) {}

    /** Whether the items are a star alone; a star beside others is refused. */
    public boolean isStar(List<SelectItem> items) {
        Optional<AllColumns> star = items.stream()
                .filter(AllColumns.class::isInstance)
                .map(AllColumns.class::cast)
                .findFirst();
        if (star.isEmpty()) {
            return false;
        }
        star.get().qualifier().ifPresent(this::requireTable);
        if (items.size() > 1) {
            throw BindingRefusals.notYet("* beside other columns is", star.get().position());
        }
        if (scope == null) {
            throw BindingRefusals.invalid(
                    "* needs a table: add FROM", star.get().position());
        }
        return true;
    }

    private void requireTable(Identifier qualifier) {
        if (scope != null && !scope.isTable(qualifier)) {
            throw BindingRefusals.starOfUnknownTable(qualifier);
        }
    }

    /** All columns of a view. */
    static List<Item> all(ViewOutputs view) {
        List<Item> items = new ArrayList<>();
        for (int i = 0; i < view.columns().size(); i++) {
            items.add(new Item(view.scalars().get(i), view.columns().get(i), Optional.empty()));
        }
        return items;
    }

    public List<Item> bind(List<SelectItem> items) {
        List<Item> bound = new ArrayList<>(items.size());
        for (SelectItem item : items) {
            bound.add(bind((Output) item));
        }
        return distinctlyNamed(bound);
    }

    private Item bind(Output output) {
        Scalar scalar = expressions.bind(output.expression());
        Optional<Identifier> alias = expressions.alias(output);
        String label = alias.map(Identifier::text).orElseGet(() -> label(output.expression(), scalar));
        ColumnDescription column = withMemberType(
                describe(label, scalar), output.expression(), DocumentPlace.of(scalar, scope), expressions.binding());
        if (scope != null && output.expression() instanceof Expression.PathExpression path) {
            column = scope.viewColumn(path)
                    .map(ColumnDescription::source)
                    .map(column::from)
                    .orElse(column);
        }
        return new Item(
                scalar,
                column.source() == null ? withPath(column, output.expression(), scalar, expressions) : column,
                alias);
    }

    /** Gives a member of a document the type that a sample shows. An arrow gives JSON, whatever the member is. */
    static ColumnDescription withMemberType(
            ColumnDescription column, Expression written, DocumentPlace place, Binding binding) {
        List<Expression.PathStep> steps = written instanceof Expression.PathExpression path
                ? path.steps()
                : written instanceof Expression.StepInto into ? into.steps() : List.of();
        return steps.stream().anyMatch(Arrows::isArrow) ? column : place.typed(column, binding);
    }

    /** Names a column by its whole path if it steps into a computed document. Its last name may be that of another column. */
    static ColumnDescription withPath(
            ColumnDescription column, Expression written, Scalar scalar, ExpressionBinder expressions) {
        return written instanceof Expression.PathExpression path
                        && !path.steps().isEmpty()
                        && scalar instanceof Scalar.Call
                ? column.at(expressions.text(written))
                : column;
    }

    ColumnDescription describe(String label, Scalar scalar) {
        return scope == null ? types.describe(label, scalar) : scope.describe(label, scalar);
    }

    private String label(Expression expression, Scalar scalar) {
        if (scope != null && scope.view() != null && expression instanceof Expression.PathExpression path) {
            return scope.label(path);
        }
        if (scalar instanceof Scalar.Attribute attribute) {
            return ColumnLabels.of(attribute.path());
        }
        return expressions.text(expression);
    }

    /** Two paths that end alike are called by all of their parts. */
    private List<Item> distinctlyNamed(List<Item> items) {
        Map<String, Integer> counts = new HashMap<>();
        items.forEach(item -> counts.merge(item.column().label(), 1, Integer::sum));
        List<Item> named = new ArrayList<>(items.size());
        for (Item item : items) {
            String label = item.column().label();
            boolean twice = counts.getOrDefault(label, 0) > 1;
            boolean renamed = twice
                    && (scope == null || scope.view() == null)
                    && item.alias().isEmpty()
                    && item.scalar() instanceof Scalar.Attribute;
            named.add(
                    renamed
                            ? called(
                                    item,
                                    ((Scalar.Attribute) item.scalar()).path().toString())
                            : item);
        }
        return named;
    }

    private static Item called(Item item, String label) {
        return new Item(item.scalar(), item.column().as(label), item.alias());
    }

    /** The known columns of a table. */
    public static List<ColumnDescription> known(SqlTable table) {
        return table.columns().stream()
                .map(column -> new ColumnDescription(
                                column.name(),
                                column.type(),
                                table.name(),
                                column.name(),
                                column.origin() == Column.Origin.SAMPLED)
                        .required(table.requires(column.name()))
                        .withForm(table.form(column.name()))
                        .withOrigin(table.origin()))
                .toList();
    }
}
