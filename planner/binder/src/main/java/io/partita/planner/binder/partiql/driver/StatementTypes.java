package io.partita.planner.binder.partiql.driver;

import io.partita.engine.api.expression.Path;
import io.partita.engine.api.item.AttributeValue.StringValue;
import io.partita.engine.api.table.KeySchema.KeyAttribute;
import io.partita.planner.binder.context.ParameterSlots;
import io.partita.planner.binder.partiql.PartiqlBinding;
import io.partita.planner.catalog.table.Column;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.plans.WritePlan;
import io.partita.planner.plans.WritePlan.Assignment;
import io.partita.planner.plans.WritePlan.Image;
import io.partita.planner.plans.WritePlan.Returned;
import io.partita.planner.plans.WritePlan.UpdateValue;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.ScalarFunctions;
import io.partita.planner.values.predicate.PredicateSimplifier;
import io.partita.planner.values.type.ColumnDescription;
import io.partita.planner.values.type.SqlType;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Applies the types of a table's columns to a bound statement: it describes columns and parameters for JDBC, and refuses
 * a literal that is compared with a key attribute of another type.
 */
record StatementTypes(SqlTable table, ParameterSlots parameters, PartiqlBinding binding) {

    /** The columns of these outputs; of none, all known columns. */
    List<ColumnDescription> columns(Map<String, Path> outputs) {
        List<ColumnDescription> columns = new ArrayList<>();
        if (outputs.isEmpty()) {
            table.columns().forEach(column -> columns.add(describe(column.name(), column.type())));
        }
        outputs.forEach((label, path) -> columns.add(
                path.isTopLevel()
                        ? describe(label, type(path))
                        : new ColumnDescription(label, SqlType.ANY, null, null).at(path.toString())));
        return columns;
    }

    private ColumnDescription describe(String attribute, SqlType type) {
        return new ColumnDescription(attribute, type, table.name(), attribute).required(table.requires(attribute));
    }

    Returned returned(Image image) {
        boolean whole = image == Image.ALL_NEW || image == Image.ALL_OLD;
        return new Returned(image, List.of(), whole ? columns(Map.of()) : List.of());
    }

    void item(Scalar item) {
        parameters.expect(item, SqlType.MAP, null);
        if (item instanceof Scalar.Call map) {
            for (int i = 0; i < map.operands().size(); i += 2) {
                StringValue name =
                        (StringValue) ((Scalar.Constant) map.operands().get(i)).value();
                assigned(map.operands().get(i + 1), Path.of(name.value()));
            }
        }
    }

    void assignment(Assignment assignment) {
        if (assignment instanceof WritePlan.SetTo set) {
            value(set.value(), given -> assigned(given, set.path()));
        } else if (assignment instanceof WritePlan.AddToSet add) {
            assigned(add.elements(), add.path());
        } else if (assignment instanceof WritePlan.DeleteFromSet delete) {
            assigned(delete.elements(), delete.path());
        }
    }

    private void value(UpdateValue value, Consumer<Scalar> expectation) {
        if (value instanceof WritePlan.Given given) {
            expectation.accept(given.value());
        } else if (value instanceof WritePlan.AtOrElse either) {
            value(either.otherwise(), expectation);
        } else if (value instanceof WritePlan.ListAppend append) {
            value(append.left(), expectation);
            value(append.right(), expectation);
        } else if (value instanceof WritePlan.Plus plus) {
            value(plus.left(), this::number);
            value(plus.right(), this::number);
        } else if (value instanceof WritePlan.Minus minus) {
            value(minus.left(), this::number);
            value(minus.right(), this::number);
        }
    }

    private void assigned(Scalar value, Path path) {
        expect(value, path);
        condition(value);
    }

    private void number(Scalar operand) {
        parameters.expect(operand, SqlType.NUMBER, null);
        condition(operand);
    }

    void condition(Scalar scalar) {
        if (!(scalar instanceof Scalar.Call call) || !(call.function() instanceof ScalarFunctions function)) {
            return;
        }
        List<Scalar> operands = call.operands();
        switch (function) {
            case PLUS, MINUS -> operands.forEach(operand -> parameters.expect(operand, SqlType.NUMBER, null));
            case EQUAL ->
                compared(PredicateSimplifier.attributeFirst(call, function).operands(), false);
            case BEGINS_WITH, CONTAINS -> compared(operands, false);
            case EQUAL_EXACT, NOT_EQUAL_EXACT, IN_EXACT -> compared(operands, true);
            case LESS, LESS_OR_EQUAL, GREATER, GREATER_OR_EQUAL -> {
                compared(PredicateSimplifier.attributeFirst(call, function).operands(), true);
                operands.forEach(side -> parameters.expectKnown(side, function.symbol()));
            }
            case BETWEEN -> {
                compared(operands, true);
                operands.subList(1, 3).forEach(bound -> parameters.expectKnown(bound, function.symbol()));
            }
            default -> {}
        }
        operands.forEach(this::condition);
    }

    private void compared(List<Scalar> operands, boolean checksKeys) {
        if (operands.get(0) instanceof Scalar.Attribute subject) {
            operands.forEach(operand -> expect(operand, subject.path()));
            for (KeyAttribute key : table.description().definition().key().attributes()) {
                if (checksKeys && subject.path().equals(Path.of(key.name()))) {
                    operands.forEach(operand -> binding.checkKeyType(key, operand));
                }
            }
        }
    }

    private void expect(Scalar value, Path path) {
        parameters.expect(value, type(path), path.isTopLevel() ? path.attribute() : null);
    }

    private SqlType type(Path path) {
        return table.columns().stream()
                .filter(column -> path.isTopLevel() && column.name().equals(path.attribute()))
                .map(Column::type)
                .findFirst()
                .orElse(SqlType.ANY);
    }
}
