package io.partita.planner.binder.query;

import io.partita.parser.syntax.Expression;
import io.partita.parser.syntax.NestedForm;
import io.partita.parser.syntax.Query;
import io.partita.planner.binder.bound.OpenStar;
import io.partita.planner.binder.context.Binding;
import io.partita.planner.binder.expression.ExpressionBinder;
import io.partita.planner.binder.query.SelectListBinder.Item;
import io.partita.planner.binder.scope.DocumentPlace;
import io.partita.planner.binder.syntax.ColumnLabels;
import io.partita.planner.catalog.sample.MemberNames;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.nested.RangedValue;
import io.partita.planner.values.nested.StarredMap;
import io.partita.planner.values.session.Meaning;
import io.partita.planner.values.type.ColumnDescription;
import io.partita.planner.values.type.SqlType;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** {@code SELECT address.*}: one column for each member that a sample shows. */
record MemberColumns(RelationScope scope, ExpressionBinder expressions) {
    /** Whether an item is a star after a path of several steps. */
    static boolean isStar(Query.SelectItem item) {
        return item instanceof Query.Output output && NestedForm.of(output.expression()) == NestedForm.MEMBER_COLUMNS;
    }

    /** Returns nothing for any other item, such as the star of a table. */
    Optional<List<Item>> of(Query.SelectItem item) {
        if (isStar(item)) {
            return Optional.of(members(((Expression.FunctionCall) ((Query.Output) item).expression())
                    .arguments()
                    .get(0)));
        }
        return item instanceof Query.AllColumns star
                ? star.qualifier()
                        .map(name -> new Expression.PathExpression(name, List.of(), name.position()))
                        .filter(this::isMap)
                        .map(this::members)
                : Optional.empty();
    }

    private boolean isMap(Expression.PathExpression name) {
        Binding binding = expressions.binding();
        FromSource source = scope.sources().stream()
                .filter(each -> each.isNamed(name.root()))
                .findFirst()
                .orElse(null);
        if (source == null) {
            return scope.knows(name.root())
                    && scope.tableCalled(name.root()) == null
                    && scope.origin(scope.resolve(name))
                            .filter(column -> column.type() == SqlType.MAP || column.type() == SqlType.ANY)
                            .isPresent();
        }
        return source instanceof FromSource.OfValues values
                && (!values.isOfSql() || binding.has(Meaning.PARTIQL_COLLECTIONS));
    }

    /** A value of which no member is known stays one column. */
    private List<Item> members(Expression written) {
        Scalar value = expressions.bind(written);
        String text = expressions.text(written);
        MemberNames shape = DocumentPlace.of(value, scope).shape(expressions.binding());
        Set<String> names = new LinkedHashSet<>(shape.names());
        if (names.isEmpty()) {
            String label = written instanceof Expression.PathExpression path ? ColumnLabels.of(path) : text;
            return List.of(new Item(
                    value,
                    DocumentPlace.typed(expressions.types().describe(label, value), shape.types()),
                    Optional.empty()));
        } else if (shape.types().size() > 1) {
            names.add(RangedValue.UNNAMED);
        }
        Scalar map = new Scalar.Call(new StarredMap(text, names), List.of(value));
        return names.stream()
                .map(name -> new Item(
                        OpenStar.attribute(map, name),
                        DocumentPlace.typed(
                                        new ColumnDescription(name, SqlType.ANY, null, null),
                                        shape.within(name).types())
                                .at(text + "." + name),
                        Optional.empty()))
                .toList();
    }
}
