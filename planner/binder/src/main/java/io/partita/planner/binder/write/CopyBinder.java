package io.partita.planner.binder.write;

import io.partita.engine.api.table.ColumnDefinition;
import io.partita.parser.StatementFormatter;
import io.partita.parser.script.Qualifiers;
import io.partita.parser.script.ScriptReader;
import io.partita.parser.syntax.Position;
import io.partita.parser.syntax.Statement;
import io.partita.parser.syntax.TypeName;
import io.partita.planner.binder.context.Binding;
import io.partita.planner.binder.context.BindingRefusals;
import io.partita.planner.binder.query.RelationBinder;
import io.partita.planner.binder.table.TableScope;
import io.partita.planner.binder.table.ViewOutputs;
import io.partita.planner.catalog.names.UnsampledName.Use;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.catalog.table.View;
import io.partita.planner.plans.Plan;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.type.ColumnDescription;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** COPY: its columns and its format. */
public record CopyBinder(Binding binding) {
    public Plan bind(Statement.CopyFrom copy) {
        if (binding.catalog().named(copy.table()) instanceof View view) {
            return intoView(copy, view);
        }
        SqlTable table = binding.table(copy.table());
        requireUnhidden();
        TableScope scope = new TableScope(binding, table, null);
        List<String> columns = copy.columns().isEmpty()
                ? table.definition().columns().stream()
                        .map(ColumnDefinition::name)
                        .filter(name ->
                                !table.rules().declarations().generated().containsKey(name))
                        .toList()
                : copy.columns().stream()
                        .map(name -> scope.attribute(name, Use.ASSIGNED))
                        .toList();
        if (columns.isEmpty()) {
            throw BindingRefusals.invalid(
                    "table " + table.name() + " declares no columns; list the attributes after its name",
                    copy.table().position());
        }
        return new Plan.CopyingIn(
                table, table.name(), columns, new CopyOptions(copy.options(), true, columns, binding).format());
    }

    private Plan intoView(Statement.CopyFrom copy, View view) {
        WriteTarget target = WriteTarget.of(binding, copy.table(), Optional.empty());
        ViewOutputs outputs = target.scope().view();
        if (target.table().entity() == null) {
            throw view.isNoTable(copy.table().position());
        } else if (outputs == null && copy.columns().isEmpty()) {
            throw BindingRefusals.invalid(
                    "the view " + view.name() + " shows all attributes; list them after its name",
                    copy.table().position());
        }
        List<String> columns = copy.columns().isEmpty()
                ? outputs.columns().stream().map(ColumnDescription::label).toList()
                : copy.columns().stream()
                        .map(name -> outputs == null
                                ? target.scope().attribute(name, Use.ASSIGNED)
                                : outputs.columns().get(outputs.get(name)).label())
                        .toList();
        return new Plan.CopyingIn(
                target.table(), view.name(), columns, new CopyOptions(copy.options(), true, columns, binding).format());
    }

    public Plan bind(Statement.CopyTo copy) {
        List<ColumnDescription> all =
                new RelationBinder(binding).statement(copy.query()).query().columns();
        requireUnhidden();
        // COPY FROM takes no values for generated columns.
        List<ColumnDescription> columns = all.stream()
                .filter(column -> copy.wholeTable().isEmpty() || !isGenerated(column))
                .toList();
        String query = columns.size() == all.size()
                ? StatementFormatter.format(copy.query())
                : columns.stream()
                        .map(column -> TypeName.quoted(column.label()))
                        .collect(Collectors.joining(
                                ", ", "SELECT ", " FROM (" + StatementFormatter.format(copy.query()) + ") AS copied"));
        return new Plan.CopyingOut(
                query,
                new CopyOptions(
                                copy.options(),
                                false,
                                columns.stream().map(ColumnDescription::label).toList(),
                                binding)
                        .format());
    }

    private boolean isGenerated(ColumnDescription column) {
        return column.table() != null
                && column.source() == null
                && binding.catalog()
                        .table(column.table())
                        .rules()
                        .declarations()
                        .generated()
                        .containsKey(column.label());
    }

    /** The client executes COPY by statements of its own, which name no schema. */
    private void requireUnhidden() {
        Set<Integer> permanent = binding.options().temporarySchema().isEmpty()
                ? Set.of()
                : Qualifiers.read(binding.text(), Set.of()).permanent();
        if (ScriptReader.tokens(binding.text())
                .filter(token -> permanent.contains(token.offset()))
                .anyMatch(token -> binding.catalog()
                                .temporaryTable(new TypeName(token.text(), List.of(), Position.NONE).identifier())
                        != null)) {
            throw new QueryException(
                    QueryErrorCode.NOT_SUPPORTED,
                    "COPY cannot reach a table that a temporary one hides; drop or rename the temporary table");
        }
    }
}
