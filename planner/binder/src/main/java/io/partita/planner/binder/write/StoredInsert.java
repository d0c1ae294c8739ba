package io.partita.planner.binder.write;

import io.partita.engine.api.item.AttributeValue;
import io.partita.parser.syntax.Expression;
import io.partita.parser.syntax.Hint;
import io.partita.parser.syntax.Statement;
import io.partita.planner.binder.bound.BoundStatement;
import io.partita.planner.binder.context.Binding;
import io.partita.planner.binder.context.BindingRefusals;
import io.partita.planner.binder.expression.ExpressionBinder;
import io.partita.planner.binder.table.TableScope;
import io.partita.planner.catalog.column.RowDefaults;
import io.partita.planner.catalog.names.UnsampledName.Use;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.plans.WritePlan;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.ScalarFunctions;
import java.util.ArrayList;
import java.util.List;

/**
 * An INSERT with the hint STORED, as a dump has it. Its values are stored as they are written: no column converts them, and no default
 * fills a gap. Keys, constraints and generated columns apply.
 */
public record StoredInsert(Binding binding, Statement.Insert insert, SqlTable table) {
    public static final String HINT = "STORED";

    static boolean isAskedFor(Statement.Insert insert) {
        return insert.hints().stream().anyMatch(hint -> hint.name().equals(HINT) && !keepsOnlyValues(hint));
    }

    /** Returns whether the hint is {@code STORED(values)}, which keeps the values in a document table, and leaves the statement as it is otherwise. */
    static boolean keepsOnlyValues(Hint hint) {
        return hint.name().equals(HINT)
                && hint.arguments().size() == 1
                && hint.arguments().get(0).equalsIgnoreCase("values");
    }

    BoundStatement bind() {
        if (insert.kind() != Statement.InsertKind.INSERT
                || insert.hints().size() > 1
                || !insert.hints().get(0).arguments().isEmpty()
                || insert.returning().isPresent()) {
            throw otherForm();
        }
        return BoundStatement.of(new WritePlan.Put(
                table, items(), null, RowDefaults.NONE, conflict(), WritePlan.ConflictTarget.KEY, null, null));
    }

    private WritePlan.Conflict conflict() {
        Statement.OnConflict clause = insert.onConflict().orElse(null);
        if (clause == null) {
            return WritePlan.Conflict.FAIL;
        } else if (!(clause instanceof Statement.DoNothing || clause instanceof Statement.DoReplace)) {
            throw otherForm();
        }
        return clause instanceof Statement.DoNothing ? WritePlan.Conflict.IGNORE : WritePlan.Conflict.REPLACE;
    }

    private List<Scalar> items() {
        ExpressionBinder values = new ExpressionBinder(binding, null);
        if (insert.source() instanceof Statement.InsertValue value
                && value.value() instanceof Expression.ListLiteral list
                && !list.elements().isEmpty()) {
            return list.elements().stream()
                    .map(element -> item(element, values))
                    .toList();
        } else if (insert.source() instanceof Statement.InsertRows rows
                && !rows.columns().isEmpty()) {
            TableScope scope = new TableScope(binding, table, null);
            List<String> columns = rows.columns().stream()
                    .map(name -> scope.attribute(name, Use.ASSIGNED))
                    .distinct()
                    .toList();
            return rows.rows().stream().map(row -> item(columns, row, values)).toList();
        }
        throw otherForm();
    }

    private static Scalar item(Expression element, ExpressionBinder values) {
        return element instanceof Expression.StringLiteral text
                ? new Scalar.Constant(Base64Item.decode(text.value(), text.position()))
                : values.bindValue(element);
    }

    private static Scalar item(List<String> columns, Expression.RowValue row, ExpressionBinder values) {
        if (row.elements().size() != columns.size()) {
            throw BindingRefusals.invalid(
                    "this row has " + row.elements().size() + " values for " + columns.size() + " columns",
                    row.position());
        }
        List<Scalar> operands = new ArrayList<>();
        for (int i = 0; i < columns.size(); i++) {
            operands.add(new Scalar.Constant(AttributeValue.of(columns.get(i))));
            operands.add(values.bindValue(row.elements().get(i)));
        }
        return new Scalar.Call(ScalarFunctions.MAP, operands);
    }

    private QueryException otherForm() {
        return BindingRefusals.invalid(
                "the hint STORED takes INSERT INTO t (a, b) VALUES (..), .. or INSERT INTO t VALUE [{..}, ..], with no other hint, and no clause but ON CONFLICT DO NOTHING or DO REPLACE",
                insert.hints().get(0).position());
    }
}
