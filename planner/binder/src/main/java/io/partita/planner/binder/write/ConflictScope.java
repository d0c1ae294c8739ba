package io.partita.planner.binder.write;

import io.partita.engine.api.expression.Path;
import io.partita.engine.api.item.AttributeValue;
import io.partita.parser.syntax.Expression;
import io.partita.parser.syntax.Expression.IndexStep;
import io.partita.parser.syntax.Expression.NameStep;
import io.partita.parser.syntax.Expression.PathExpression;
import io.partita.parser.syntax.Expression.PathStep;
import io.partita.parser.syntax.Identifier;
import io.partita.parser.syntax.Position;
import io.partita.parser.syntax.Statement;
import io.partita.planner.binder.scope.ForwardingScope;
import io.partita.planner.binder.table.TableScope;
import io.partita.planner.catalog.entity.KeyEquation;
import io.partita.planner.catalog.names.NameClash;
import io.partita.planner.catalog.names.StatementNames;
import io.partita.planner.catalog.names.UnsampledName.Use;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.plans.WritePlan.ConflictUpdate;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.ScalarFunctions;
import io.partita.planner.values.type.SqlType;
import io.partita.planner.values.type.ValueForm;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The names in ON CONFLICT DO UPDATE: the item that is there, and {@code EXCLUDED}, the row that was to be inserted. */
final class ConflictScope extends ForwardingScope {
    private static final Scalar ROW = new Scalar.Argument(ConflictUpdate.EXCLUDED, false);

    private final TableScope table;
    private final Use inserted;
    private final Function<Expression, Scalar> subqueries;

    /** @param inserted how the names of EXCLUDED are used; TESTED where only the execution knows the attributes of the row */
    ConflictScope(TableScope table, Use inserted, Function<Expression, Scalar> subqueries) {
        super(table);
        this.subqueries = subqueries;
        this.inserted = inserted;
        this.table = table;
    }

    @Override
    public Scalar resolve(PathExpression expression) {
        if (!isInserted(expression)) {
            return table.resolve(expression);
        }
        if (expression.steps().isEmpty()) {
            return ROW;
        }
        if (table.view() != null && expression.steps().get(0) instanceof NameStep column) {
            Scalar shown = table.resolve(new PathExpression(
                    column.name(),
                    expression.steps().subList(1, expression.steps().size()),
                    expression.position()));
            return KeyEquation.replace(
                    shown, part -> part instanceof Scalar.Attribute stored ? ofRow(stored.path()) : null);
        }
        List<Scalar> operands = new ArrayList<>();
        operands.add(ROW);
        for (PathStep step : expression.steps()) {
            operands.add(new Scalar.Constant(
                    step instanceof IndexStep index
                            ? AttributeValue.of(index.index())
                            : AttributeValue.of(name((NameStep) step, operands.size() == 1))));
        }
        return new Scalar.Call(ScalarFunctions.STEP, operands);
    }

    private static Scalar ofRow(Path path) {
        Stream<AttributeValue> steps = path.steps().stream()
                .map(step -> step instanceof Path.Index index
                        ? AttributeValue.of(index.index())
                        : AttributeValue.of(((Path.Name) step).name()));
        return new Scalar.Call(
                ScalarFunctions.STEP,
                Stream.<Scalar>concat(
                                Stream.of(ROW),
                                Stream.concat(Stream.of(AttributeValue.of(path.attribute())), steps)
                                        .map(Scalar.Constant::new))
                        .toList());
    }

    /** {@code column = EXCLUDED.column}. */
    static Statement.SetClause takingInserted(Identifier column, Position position) {
        return new Statement.SetClause(
                new PathExpression(column, List.of(), position),
                new PathExpression(
                        new Identifier("EXCLUDED", false, position),
                        List.of(new NameStep(column, Position.NONE)),
                        position),
                position);
    }

    @Override
    public Scalar subquery(Expression expression) {
        try {
            return subqueries.apply(expression);
        } catch (QueryException refused) {
            throw refused.code() == QueryErrorCode.UNKNOWN_TABLE || refused.code() == QueryErrorCode.UNKNOWN_COLUMN
                    ? QueryException.of(
                            refused.code(),
                            refused.getMessage()
                                    + ". A subquery of ON CONFLICT runs once and sees neither row; one of MERGE sees both",
                            refused)
                    : refused;
        }
    }

    /** Whether a path reads the row that was to be inserted, and no column that is called as that row is. */
    boolean isInserted(PathExpression path) {
        return NameClash.qualifiedColumn(path) != null
                ? isExcluded(path)
                : isExcluded(path)
                        && StatementNames.declared(table.table(), path.root()).isEmpty();
    }

    static boolean isExcluded(PathExpression path) {
        return !path.root().quoted() && path.root().text().equalsIgnoreCase("EXCLUDED");
    }

    private String name(NameStep step, boolean first) {
        return first ? table.attribute(step.name(), inserted) : step.name().text();
    }

    @Override
    public SqlType type(Scalar leaf) {
        return table.type(asAttribute(leaf));
    }

    @Override
    public ValueForm form(Scalar leaf) {
        return table.form(asAttribute(leaf));
    }

    /** A member of EXCLUDED has the type of its column. */
    private static Scalar asAttribute(Scalar leaf) {
        if (leaf instanceof Scalar.Call step
                && step.operands().size() == 2
                && step.operands().get(0).equals(ROW)
                && step.operands().get(1) instanceof Scalar.Constant constant
                && constant.value() instanceof AttributeValue.StringValue name) {
            return new Scalar.Attribute(Path.of(name.value()));
        }
        return leaf;
    }

    @Override
    public @Nullable SqlTable tableCalled(Identifier name) {
        return isInserted(new PathExpression(name, List.of(), name.position()))
                ? tableOfStar(name)
                : super.tableCalled(name);
    }

    @Override
    public Scalar wholeItem(PathExpression name) {
        return isInserted(name) ? ROW : super.wholeItem(name);
    }

    @Override
    public @Nullable SqlTable tableOfStar(Identifier name) {
        return table.view() == null && isExcluded(new PathExpression(name, List.of(), name.position()))
                ? table.table()
                : super.tableOfStar(name);
    }

    @Override
    public boolean isOfWrite() {
        return true;
    }
}
