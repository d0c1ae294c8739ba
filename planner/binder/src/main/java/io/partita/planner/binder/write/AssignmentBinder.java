package io.partita.planner.binder.write;

import io.partita.engine.api.error.RefusalTexts;
import io.partita.engine.api.expression.Path;
import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.item.AttributeValue;
import io.partita.parser.syntax.Expression;
import io.partita.parser.syntax.Expression.FunctionCall;
import io.partita.parser.syntax.Position;
import io.partita.parser.syntax.Statement.RemoveClause;
import io.partita.parser.syntax.Statement.SetClause;
import io.partita.parser.syntax.Statement.UpdateClause;
import io.partita.planner.binder.context.Binding;
import io.partita.planner.binder.context.BindingRefusals;
import io.partita.planner.binder.expression.ExpressionBinder;
import io.partita.planner.binder.scope.Scope;
import io.partita.planner.binder.table.TableScope;
import io.partita.planner.binder.table.WrittenForms;
import io.partita.planner.catalog.column.ColumnRule;
import io.partita.planner.catalog.column.ColumnRules;
import io.partita.planner.catalog.column.IdentityColumn;
import io.partita.planner.catalog.column.StoredForm;
import io.partita.planner.catalog.constraint.RowRules;
import io.partita.planner.catalog.entity.Entity;
import io.partita.planner.catalog.names.UnsampledName.Use;
import io.partita.planner.catalog.table.Column;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.plans.WritePlan;
import io.partita.planner.plans.WritePlan.Assignment;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.ScalarFunctions;
import io.partita.planner.values.implicit.JsonCoercion;
import io.partita.planner.values.implicit.TypedColumn;
import io.partita.planner.values.session.Meaning;
import io.partita.planner.values.type.SqlType;
import io.partita.planner.values.type.ValueOrigin;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** SET and REMOVE: paths that do not overlap, and what they become. Only a SQL table or an entity takes a new key for a row. */
final class AssignmentBinder {
    private final Binding binding;
    private final SqlTable table;
    private final TableScope targets;
    private final ExpressionBinder expressions;
    private final Scope scope;
    private final ColumnRules columns;
    private final WrittenForms forms;

    AssignmentBinder(Binding binding, SqlTable table, TableScope targets, Scope scope) {
        this.targets = targets;
        this.binding = binding;
        this.table = table;
        this.expressions = new ExpressionBinder(binding, scope);
        this.scope = scope;
        this.forms = new WrittenForms(binding, table);
        this.columns = ColumnRules.of(table.description().definition());
    }

    List<Assignment> bind(List<? extends UpdateClause> clauses) {
        List<Assignment> assignments = new ArrayList<>(clauses.size());
        List<? extends UpdateClause> ofPaths = binding.hasOnSqlTables(Meaning.ARRAYS_FROM_ONE)
                ? new SubscriptAssignments(targets, expressions).toWholeColumns(clauses)
                : clauses;
        DocumentEdits edits = new DocumentEdits(this::path, written -> value(written, expressions), expressions);
        List<? extends UpdateClause> others = edits.take(ofPaths);
        edits.values()
                .forEach((attribute, value) -> assignments.add(
                        edited(Path.of(attribute), value, clauses.get(0).position())));
        for (UpdateClause clause : others) {
            Assignment assignment = clause instanceof SetClause set ? set(set) : remove((RemoveClause) clause);
            checkDisjoint(assignments, assignment.path(), clause.position());
            assignments.add(assignment);
        }
        for (String column : table.rules().stamped()) {
            if (assignments.stream()
                    .noneMatch(assignment -> assignment.path().attribute().equals(column))) {
                assignments.add(set(
                        Path.of(column),
                        new Expression.CurrentTime(Expression.TemporalKind.TIMESTAMP, Optional.empty(), Position.NONE),
                        expressions));
            }
        }
        if (table.entity() != null) {
            table.entity().rules().stamps().forEach((attribute, value) -> {
                if (assignments.stream()
                        .noneMatch(assignment -> assignment.path().attribute().equals(attribute))) {
                    assignments.add(stamp(attribute, value));
                }
            });
            new EntityAdvice(binding, table)
                    .ofUpdate(assignments.stream()
                            .map(each -> each.path().attribute())
                            .toList());
        }
        return assignments;
    }

    /** What a rule ON UPDATE assigns. */
    private Assignment stamp(String attribute, Scalar value) {
        Path path = Path.of(attribute);
        SqlType type = expressions.types().of(value);
        StoredForm.Origin origin = type.isTimestamp() ? StoredForm.Origin.TIME : StoredForm.Origin.CAST;
        return new WritePlan.SetTo(
                path,
                new AssignedValueBinder(expressions, path, columns.of(attribute))
                        .of(forms.stated(attribute) == null ? forms.of(attribute, value, type, true) : value),
                columns.of(attribute),
                form(path, origin));
    }

    /** Text that a rule has given its form stays as it is. */
    private StoredForm form(Path path, StoredForm.Origin origin) {
        return AssignedValueBinder.form(
                binding,
                table,
                path.toString(),
                path.isTopLevel() ? targets.shownType(path.attribute()) : SqlType.ANY,
                isFlag(path) ? StoredForm.Origin.FLAG : isFormed(path) ? StoredForm.Origin.CAST : origin);
    }

    private boolean isFlag(Path path) {
        TypedColumn typed = typeOf(path);
        return typed != null
                && typed.resultType() == SqlType.BOOLEAN
                && typed.forms().isEmpty();
    }

    /** A timestamp whose form no rule states takes that of the value which it replaces. */
    private boolean isFormed(Path path) {
        TypedColumn typed = typeOf(path);
        return typed != null
                ? !typed.resultType().isTimestamp() || !typed.forms().isEmpty()
                : path.isTopLevel() && forms.stated(path.attribute()) instanceof AttributeValue.StringValue;
    }

    private @Nullable TypedColumn typeOf(Path path) {
        return path.isTopLevel() || table.entity() == null
                ? forms.typeOf(path.attribute())
                : table.entity().typeOf(path);
    }

    private Path path(Expression.PathExpression expression, Use use) {
        String carried = table.entity() == null || targets.view() == null
                ? null
                : table.entity().attributeOf(targets.resolve(expression, use));
        if (carried != null && Entity.isPiece(carried) && table.entity().member(carried) == null) {
            return Path.of(carried);
        }

        if ((scope instanceof ConflictScope conflict && conflict.isInserted(expression))
                || !(TypedColumn.strip(targets.resolve(expression, use)) instanceof Scalar.Attribute attribute)) {
            throw BindingRefusals.invalid(
                    targets.view() == null
                            ? "SET and REMOVE name attributes, not the whole item"
                            : "the view computes this column; assign those that it is made of",
                    expression.position());
        }
        Path path = attribute.path();
        expressions.warnOfSubscript(expression);
        if (table.definition().key().contains(path.attribute())
                && !((table.isSqlTable() || table.entity() != null) && use == Use.ASSIGNED && path.isTopLevel())) {
            throw BindingRefusals.invalid(RefusalTexts.keyUpdated(path.attribute()), expression.position());
        }

        return path;
    }

    private void checkDisjoint(List<Assignment> assignments, Path path, Position position) {
        binding.work().add(1);
        for (Assignment other : assignments) {
            if (other.path().equals(path)) {
                throw BindingRefusals.invalid(path + " is assigned twice; keep one of the two", position);
            } else if (overlap(other.path(), path)) {
                throw BindingRefusals.invalid(
                        "Two document paths overlap with each other; path one: " + other.path() + ", path two: " + path,
                        position);
            }
        }
    }

    private static boolean overlap(Path one, Path two) {
        int common = Math.min(one.steps().size(), two.steps().size());
        return one.attribute().equals(two.attribute())
                && one.steps().subList(0, common).equals(two.steps().subList(0, common));
    }

    private boolean isGenerated(Path path) {
        return table.rules().declarations().generated().containsKey(path.attribute());
    }

    private Scalar value(Expression written, ExpressionBinder binder) {
        return scope instanceof WriteScope names ? names.value(written, binder::bindValue) : binder.bindValue(written);
    }

    private Assignment edited(Path path, Scalar document, Position position) {
        if (isGenerated(path)) {
            throw RowRules.takesNoValue(path.attribute(), position);
        }
        return new WritePlan.SetTo(
                path,
                new WritePlan.Computed(forms.of(path.attribute(), document, SqlType.JSON, true)),
                columns.of(path.attribute()),
                new StoredForm(path.toString(), SqlType.ANY, StoredForm.Origin.CAST));
    }

    private Assignment remove(RemoveClause clause) {
        Path path = path(clause.path(), Use.REMOVED);
        if (isGenerated(path)) {
            throw RowRules.takesNoValue(path.attribute(), clause.position());
        }
        if (path.steps().isEmpty() && columns.of(path.attribute()).isRequired()) {
            throw BindingRefusals.at(columns.of(path.attribute()).missing(), clause.position());
        }
        return new WritePlan.Remove(path);
    }

    private Assignment set(SetClause clause) {
        Path path = path(clause.path(), Use.ASSIGNED);
        if (isGenerated(path)) {
            if (!DefaultBinder.isKeyword(clause.value())) {
                throw RowRules.takesNoValue(path.attribute(), clause.position());
            }
            // The write computes the value again.
            return new WritePlan.Remove(path);
        }
        if (path.steps().isEmpty()) {
            AssignedValueBinder.tryLiteral(clause.value(), columns.of(path.attribute()), binding);
            IdentityColumn identity = IdentityColumn.of(table.description().definition());
            if (identity != null
                    && identity.identity().always()
                    && identity.name().equals(path.attribute())) {
                throw BindingRefusals.at(identity.takesNoValue(), clause.position());
            }
        }
        if (DefaultBinder.isKeyword(clause.value())) {
            Expression byDefault = path.isTopLevel() ? DefaultBinder.expression(table, path.attribute()) : null;
            return set(
                    path,
                    byDefault == null ? new Expression.NullLiteral(clause.position()) : byDefault,
                    new ExpressionBinder(
                            binding.fixed().ofStoredText().on(binding.catalog().stored()), null));
        }
        requireOneValue(path, clause.value());
        UpdateValueBinder values = new UpdateValueBinder(binding, expressions, new Scalar.Attribute(path));
        if (clause.value() instanceof FunctionCall call && UpdateValueBinder.isSetFunction(call)) {
            return values.setFunction(call, path);
        }
        if (UpdateValueBinder.hasStoreFunctions(clause.value())) {
            return new WritePlan.SetTo(path, values.bind(clause.value()));
        }
        if (clause.value() instanceof Expression.StringLiteral && isJsonSubscript(path, clause.path())) {
            return new WritePlan.SetTo(
                    path,
                    new WritePlan.Given(JsonCoercion.ASSIGNED.of(expressions.bindValue(clause.value()))),
                    ColumnRule.ANY,
                    new StoredForm(path.toString(), SqlType.ANY, StoredForm.Origin.CAST));
        }
        return set(path, clause.value(), expressions);
    }

    /** Refuses {@code SET a = 1 AND b = 2}. An attribute of documents takes any type, and would get the truth of that condition. */
    private void requireOneValue(Path path, Expression written) {
        if (table.isSqlTable()
                || !binding.options().dialect().isSql()
                || !(written instanceof Expression.And and)
                || !(and.operands().get(and.operands().size() - 1) instanceof Expression.Comparison last)
                || last.operator() != Expression.ComparisonOperator.EQUAL
                || !(last.left() instanceof Expression.PathExpression)
                || (path.isTopLevel() && targets.shownType(path.attribute()) == SqlType.BOOLEAN)) {
            return;
        }
        if (expressions.types().of(value(and.operands().get(0), expressions)) != SqlType.BOOLEAN) {
            throw BindingRefusals.invalid(
                    "AND would store a boolean in " + path
                            + "; write a comma between two assignments, or CAST(… AS BOOLEAN) if that is intended",
                    last.position());
        }
    }

    /** Whether a member of a JSON column is named with brackets alone, as PostgreSQL names it. */
    private boolean isJsonSubscript(Path path, Expression.PathExpression written) {
        return targets.valueOrigin(new Scalar.Attribute(path)) == ValueOrigin.JSON_MEMBER
                && written.steps().stream()
                        .skip(written.steps().size() - (long) path.steps().size())
                        .allMatch(step ->
                                binding.text().startsWith("[", step.position().offset()));
    }

    /** The constants of COALESCE fill an empty cell, so they take the type that the sample shows for an undeclared attribute. */
    private Scalar withDefaultsAsShown(Path path, Expression written, Scalar value) {
        if (!(value instanceof Scalar.Call call)
                || call.function() != ScalarFunctions.COALESCE
                || !(written instanceof FunctionCall function)
                || function.arguments().size() != call.operands().size()
                || table.isSqlTable()
                || table.column(path.attribute()).isPresent()) {
            return value;
        }
        List<Scalar> operands = new ArrayList<>();
        for (Scalar operand : call.operands()) {
            SqlType type = expressions.types().of(operand);
            StoredForm form =
                    form(path, AssignedValueBinder.origin(function.arguments().get(operands.size()), type));
            boolean mayBeText = type.stored() == null || type.stored() == AttributeType.S;
            operands.add(
                    !operand.isConstant() || !mayBeText
                            ? operand
                            : form.showsOtherThanText()
                                    ? new Scalar.Call(form, List.of(operand))
                                    : forms.of(path.attribute(), operand, type, false));
        }
        return new Scalar.Call(call.function(), operands);
    }

    private Assignment set(Path path, Expression written, ExpressionBinder binder) {
        ColumnRule column = path.isTopLevel() ? columns.of(path.attribute()) : ColumnRule.ANY;
        Scalar spelt = AssignedValueBinder.asSpelt(binder, written, column);
        Scalar value = spelt == null ? value(written, binder) : spelt;
        if (!path.isTopLevel()
                && binding.has(Meaning.JSON_VALUES)
                && binder.types().of(value) == SqlType.JSON) {
            value = JsonCoercion.MEMBER.of(value);
        }
        if (table.column(path.attribute()).filter(Column::isDocument).isPresent()) {
            binding.parameters().keepText(written);
        }
        SqlType type = forms.typeOf(value, expressions.types());
        boolean isArray = type == SqlType.LIST && binding.has(Meaning.JSON_VALUES) && !table.isSqlTable();
        boolean standsForStored = (type == SqlType.JSON || isArray)
                && !(table.isSqlTable() && table.column(path.attribute()).isPresent())
                && (binding.has(Meaning.JSON_VALUES) || !(written instanceof Expression.Cast));
        StoredForm form =
                form(path, standsForStored ? StoredForm.Origin.JSON : AssignedValueBinder.origin(written, type));
        if (path.isTopLevel()) {
            // A cast alone converts the attribute on purpose.
            boolean isConverted = written instanceof Expression.Cast && type == SqlType.JSON;
            value = forms.of(
                    path.attribute(),
                    withDefaultsAsShown(path, written, value),
                    isConverted ? SqlType.ANY : type,
                    true);
            value = forms.ofText(path.attribute(), written, value);
        } else if (typeOf(path) != null) {
            value = forms.ofTyped(path.toString(), typeOf(path), value, true);
        }
        return new WritePlan.SetTo(
                path,
                new AssignedValueBinder(binder, path, column)
                        .bind(
                                written,
                                binder.types()
                                        .asTextOfJson(
                                                binder.dialect()
                                                        .assigned(
                                                                binder.ofCatalog()
                                                                        .assigned(value, column.type()),
                                                                column),
                                                column.type())),
                column,
                form);
    }
}
