package io.partita.planner.binder.write;

import io.partita.parser.syntax.Expression;
import io.partita.parser.syntax.Expression.PathExpression;
import io.partita.parser.syntax.Identifier;
import io.partita.parser.syntax.Query;
import io.partita.planner.binder.expression.ScalarTypes;
import io.partita.planner.binder.query.SelectListBinder;
import io.partita.planner.binder.scope.ForwardingScope;
import io.partita.planner.binder.syntax.ColumnLabels;
import io.partita.planner.binder.table.TableScope;
import io.partita.planner.catalog.names.NameClash;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.predicate.AttributePaths;
import io.partita.planner.values.type.ColumnDescription;
import java.util.List;
import java.util.Optional;

/** The names in RETURNING of a write with FROM or USING. The query that finds a row also carries what is returned of the other tables. */
final class ReturnedScope extends ForwardingScope {
    private final TableScope table;
    private final WriteScope query;

    ReturnedScope(TableScope table, WriteScope query) {
        super(query);
        this.table = table;
        this.query = query;
    }

    @Override
    public Scalar resolve(PathExpression path) {
        return isOfOthers(path) ? query.subquery(path) : table.resolve(path);
    }

    private boolean isOfOthers(PathExpression path) {
        Identifier root = path.root();
        if (!table.knows(root)) {
            return query.isKnownToOthers(path);
        }
        // As in WHERE, a name before a dot is a table if there is one, and a name by itself is a column if there is
        // one.
        return NameClash.qualifiedColumn(path) != null
                ? !table.isTable(root) && query.isOtherTable(root)
                : !table.hasColumn(root)
                        && query.knownColumn(root)
                                .filter(column -> NameClash.hidesRow(path, column.type()))
                                .isPresent();
    }

    /** The query would compute it of the row as it was before the write. */
    @Override
    public Scalar subquery(Expression expression) {
        return table.subquery(expression);
    }

    /** A carried column keeps its name. */
    Query.SelectItem labelled(Query.SelectItem item) {
        return item instanceof Query.Output output
                        && output.alias().isEmpty()
                        && output.expression() instanceof PathExpression path
                        && isOfOthers(path)
                ? new Query.Output(
                        path,
                        Optional.of(new Identifier(ColumnLabels.of(path), true, path.position())),
                        output.position())
                : item;
    }

    ColumnDescription describe(SelectListBinder.Item item) {
        boolean isCarried =
                AttributePaths.of(List.of(item.scalar())).attributes().stream().anyMatch(WriteScope::isSubquery);
        return isCarried ? new ScalarTypes(this).describe(item.column().label(), item.scalar()) : item.column();
    }
}
