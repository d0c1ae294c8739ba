package io.partita.planner.statements;

import io.partita.engine.api.expression.Path;
import io.partita.planner.catalog.table.Column;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.plans.WritePlan;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.type.ColumnDescription;
import io.partita.planner.values.type.SqlType;
import java.util.List;

/** Adds RETURNING to a write that is planned already. */
final class ReturningWrites {
    private ReturningWrites() {}

    /** The write, returning these attributes of each item as it is afterwards, or as it was before a delete. */
    static WritePlan of(WritePlan write, List<String> attributes) {
        SqlTable table = write.table();
        List<Scalar> outputs = attributes.stream()
                .<Scalar>map(name -> new Scalar.Attribute(Path.of(name)))
                .toList();
        List<ColumnDescription> columns = attributes.stream()
                .map(name -> new ColumnDescription(
                                name, table.column(name).map(Column::type).orElse(SqlType.ANY), table.name(), name)
                        .required(table.requires(name))
                        .withForm(table.form(name))
                        .withOrigin(table.origin()))
                .toList();
        WritePlan.Returned after = new WritePlan.Returned(WritePlan.Image.ALL_NEW, outputs, columns);
        WritePlan.Returned before = new WritePlan.Returned(WritePlan.Image.ALL_OLD, outputs, columns);
        if (write instanceof WritePlan.Steps steps) {
            return new WritePlan.Steps(
                    steps.steps().stream().map(step -> of(step, attributes)).toList());
        } else if (write instanceof WritePlan.Put put) {
            return of(put, after);
        } else if (write instanceof WritePlan.PutEach each) {
            return new WritePlan.PutEach(of(each.put(), after), each.query(), each.attributes(), each.allFirst());
        } else if (write instanceof WritePlan.Update one) {
            return new WritePlan.Update(
                    table, one.key(), one.assignments(), one.condition(), one.guard(), one.failsIfAbsent(), after);
        } else if (write instanceof WritePlan.UpdateEach each) {
            return new WritePlan.UpdateEach(table, each.search(), each.assignments(), each.guard(), after);
        } else if (write instanceof WritePlan.Delete one) {
            return new WritePlan.Delete(table, one.key(), one.condition(), one.failsOnCondition(), before);
        } else if (write instanceof WritePlan.DeleteEach each) {
            return new WritePlan.DeleteEach(table, each.search(), each.guard(), before);
        }
        WritePlan.EachFound each = (WritePlan.EachFound) write;
        return new WritePlan.EachFound(
                table,
                each.query(),
                each.attributes(),
                each.rechecked(),
                each.assignments(),
                each.guard(),
                each.isJoined(),
                each.assignments() == null ? before : after);
    }

    private static WritePlan.Put of(WritePlan.Put put, WritePlan.Returned returned) {
        return new WritePlan.Put(
                put.table(),
                put.items(),
                put.columns(),
                put.defaults(),
                put.conflict(),
                put.target(),
                put.update(),
                returned);
    }
}
