package io.partita.planner.binder.query;

import io.partita.parser.syntax.Expression;
import io.partita.parser.syntax.Expression.FunctionCall;
import io.partita.parser.syntax.Identifier;
import io.partita.parser.syntax.Operands;
import io.partita.parser.syntax.Query;
import io.partita.parser.syntax.Query.AllColumns;
import io.partita.parser.syntax.Query.Output;
import io.partita.parser.syntax.Query.Select;
import io.partita.parser.syntax.Query.SelectItem;
import io.partita.parser.syntax.Relation.TableReference;
import io.partita.planner.binder.syntax.AggregateNames;
import io.partita.planner.values.function.GeneratedSeries;
import io.partita.planner.values.function.number.RandomValue;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Tells queries that filter, project, sort and cut the items of one table from all others. They are most of what is
 * executed, and take the shorter of the two roads to a plan.
 */
public final class SingleTableQuery {
    private SingleTableQuery() {}

    /** Whether the query is one. */
    public static boolean is(Query query) {
        if (!query.with().isEmpty() || query.withTies()) {
            return false;
        }
        if (query.body() instanceof Query.Values) {
            return query.orderBy().isEmpty();
        } else if (query.body() instanceof Query.Nested nested) {
            return query.orderBy().isEmpty()
                    && query.limit().isEmpty()
                    && query.offset().isEmpty()
                    && is(nested.query());
        }
        return query.body() instanceof Select select
                && hasSimpleClauses(select)
                && (isCountAlone(query, select) || hasSimpleItems(select))
                && query.orderBy().stream().noneMatch(term -> spansRows(term.expression()));
    }

    private static boolean hasSimpleClauses(Select select) {
        boolean fromOne = select.from().isEmpty()
                ? select.where().isEmpty()
                : select.from().get() instanceof TableReference table && CatalogViews.find(table) == null;
        return fromOne
                && select.groupBy().isEmpty()
                && select.having().isEmpty()
                && select.windows().isEmpty()
                && select.distinctOn().isEmpty()
                && select.qualify().isEmpty()
                && select.where().stream().noneMatch(SingleTableQuery::spansRows);
    }

    private static boolean hasSimpleItems(Select select) {
        if (select.value().isPresent()) {
            return !spansRows(select.value().get());
        }
        List<SelectItem> items = select.items();
        if (items.size() == 1 && items.get(0) instanceof AllColumns star) {
            return !select.distinct() && star.qualifier().stream().allMatch(name -> isTable(name, select));
        }
        return items.stream()
                .allMatch(item -> item instanceof Output output
                        && !MemberColumns.isStar(item)
                        && !spansRows(output.expression()));
    }

    private static boolean isTable(Identifier name, Select select) {
        return !(select.from().orElse(null) instanceof TableReference table)
                || Stream.of(Optional.of(table.table()), table.index(), table.alias())
                        .flatMap(Optional::stream)
                        .anyMatch(own -> own.text().equalsIgnoreCase(name.text()));
    }

    /** COUNT(*) and nothing else, or COUNT(1), which counts rows too. */
    private static boolean isCountAlone(Query query, Select select) {
        return select.items().size() == 1
                && select.from().isPresent()
                && !select.distinct()
                && query.orderBy().isEmpty()
                && select.items().get(0) instanceof Output output
                && output.expression() instanceof FunctionCall call
                && isCount(call);
    }

    static boolean isCount(FunctionCall call) {
        return call.name().text().equalsIgnoreCase("COUNT")
                && (call.star()
                        || (call.arguments().size() == 1
                                && call.arguments().get(0) instanceof Expression.NumberLiteral))
                && !call.distinct()
                && call.filter().isEmpty()
                && call.over().isEmpty();
    }

    /** Whether it needs or makes more than one row, or is a random number, which must be drawn once for a row. */
    private static boolean spansRows(Expression expression) {
        return Operands.anyMatch(
                expression,
                each -> each instanceof Expression.ScalarSubquery
                        || each instanceof Expression.Exists
                        || each instanceof Expression.InQuery
                        || each instanceof Expression.Quantified
                        || combinesRows(each)
                        || (each instanceof FunctionCall call
                                && (GeneratedSeries.makesRows(call.name().text())
                                        || RandomValue.isOfNumbers(call.name().text()))));
    }

    /** Whether it is the call of an aggregate or a window function. */
    public static boolean combinesRows(Expression expression) {
        return expression instanceof FunctionCall call
                && (call.over().isPresent() || AggregateNames.find(call.name().text()) != null);
    }
}
