package io.partita.planner.binder.write;

import io.partita.engine.api.error.RefusalTexts;
import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.table.ColumnDefault;
import io.partita.engine.api.table.ColumnDefinition;
import io.partita.parser.syntax.Expression;
import io.partita.parser.syntax.Expression.MapLiteral;
import io.partita.parser.syntax.Expression.RowValue;
import io.partita.parser.syntax.Hint;
import io.partita.parser.syntax.Identifier;
import io.partita.parser.syntax.Position;
import io.partita.parser.syntax.Query;
import io.partita.parser.syntax.Statement;
import io.partita.parser.syntax.Statement.Insert;
import io.partita.parser.syntax.Statement.InsertQuery;
import io.partita.parser.syntax.Statement.InsertRows;
import io.partita.parser.syntax.Statement.InsertValue;
import io.partita.planner.binder.bound.BoundStatement;
import io.partita.planner.binder.context.Binding;
import io.partita.planner.binder.context.BindingRefusals;
import io.partita.planner.binder.expression.ExpressionBinder;
import io.partita.planner.binder.query.RelationBinder;
import io.partita.planner.binder.scope.KeyType;
import io.partita.planner.binder.table.HintBinder;
import io.partita.planner.binder.table.TableScope;
import io.partita.planner.binder.table.WrittenForms;
import io.partita.planner.catalog.column.ColumnRule;
import io.partita.planner.catalog.column.ColumnRules;
import io.partita.planner.catalog.column.IdentityColumn;
import io.partita.planner.catalog.column.RowDefaults;
import io.partita.planner.catalog.column.StoredForm;
import io.partita.planner.catalog.constraint.RowRules;
import io.partita.planner.catalog.entity.Entity;
import io.partita.planner.catalog.entity.RowOfView;
import io.partita.planner.catalog.names.UnsampledName.Use;
import io.partita.planner.catalog.sample.ShapedText;
import io.partita.planner.catalog.table.Column;
import io.partita.planner.catalog.table.DefinitionText;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.catalog.table.TableTraits;
import io.partita.planner.plans.WritePlan;
import io.partita.planner.plans.WritePlan.Assignment;
import io.partita.planner.plans.WritePlan.Conflict;
import io.partita.planner.plans.WritePlan.ConflictUpdate;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.ScalarFunctions;
import io.partita.planner.values.type.SqlType;
import io.partita.planner.values.type.VectorValues;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;

/** INSERT, UPSERT and REPLACE, and the rows that the statement says. */
public final class InsertBinder {
    private final Binding binding;
    private final List<Query.CommonTable> with;
    private final Insert insert;
    private final WriteTarget target;
    private final SqlTable table;
    private final TableScope scope;
    private final ExpressionBinder values;
    private final RowDefaults defaults;
    private final ColumnRules rules;
    private final WrittenForms forms;

    /** The attributes to which a row of the statement gives a timestamp. */
    private final Set<String> givenTimes = new HashSet<>();

    public InsertBinder(Binding binding, Insert insert) {
        this(binding, insert, List.of());
    }

    InsertBinder(Binding binding, Insert insert, List<Query.CommonTable> with) {
        this.with = with;
        this.binding = binding;
        this.target = WriteTarget.of(binding, insert.table(), insert.alias());
        this.table = target.table();
        this.forms = new WrittenForms(binding, table);
        this.insert = insert.with(withColumns(insert));
        this.scope = target.scope().view() == null ? target.scope() : new TableScope(binding, table, null);
        this.values = new ExpressionBinder(binding, null);
        this.rules = ColumnRules.of(table.description().definition());
        RowDefaults declared = DefaultBinder.of(table, binding.catalog(), binding.options());
        IdentityColumn identity = declared.identity();
        this.defaults = identity == null || !insert.overridesIdentity()
                ? declared
                : new RowDefaults(
                        declared.values(),
                        new IdentityColumn(
                                identity.name(),
                                new ColumnDefault.Identity(
                                        false, identity.identity().sequence()),
                                identity.follows(),
                                identity.range()));
    }

    /** Lists the columns of the table where the statement names those of a view, or may leave out the last ones. */
    private Statement.InsertSource withColumns(Insert written) {
        Statement.InsertSource source = written.source();
        boolean isOfView = target.scope().view() != null;
        if (isOfView
                && table.entity() == null
                && (source instanceof InsertValue
                        || written.onConflict()
                                .filter(clause -> !(clause instanceof Statement.DoNothing))
                                .isPresent())) {
            throw new QueryException(
                    QueryErrorCode.WRONG_OBJECT,
                    "this view takes neither whole items nor a conflict's target; write the table " + table.name()
                            + " itself",
                    written.table().position());
        } else if (source instanceof InsertRows rows && (isOfView || table.isSqlTable())) {
            return new InsertRows(
                    target.filled(rows.columns(), rows.rows().get(0).elements().size(), rows.position()),
                    rows.rows(),
                    rows.position());
        }
        return source instanceof InsertQuery query && isOfView
                ? new InsertQuery(
                        target.filled(query.columns(), Integer.MAX_VALUE, query.position()),
                        query.query(),
                        query.position())
                : source;
    }

    public BoundStatement bind() {
        if (StoredInsert.isAskedFor(insert)) {
            if (target.scope().view() != null && insert.source() instanceof InsertValue) {
                throw new QueryException(
                        QueryErrorCode.WRONG_OBJECT,
                        "a view takes no stored items; write the table " + table.name() + " itself",
                        insert.table().position());
            }
            return new StoredInsert(binding, insert, table).bind();
        }
        List<Hint> hints = insert.hints().stream()
                .filter(hint -> !StoredInsert.keepsOnlyValues(hint))
                .toList();
        boolean keepsValues = hints.size() < insert.hints().size();
        if (keepsValues
                && (table.isSqlTable() || target.scope().view() != null || !(insert.source() instanceof InsertValue))) {
            throw BindingRefusals.invalid(
                    "the hint STORED(values) takes VALUE and a document table", insert.position());
        }
        new HintBinder(binding, scope).bind(hints);
        ReturningBinder returning = new ReturningBinder(binding, target.scope(), null);
        List<Scalar> items = insert.source() instanceof InsertQuery ? List.of() : items();
        Conflict conflict = keepsUnshown(conflict());
        if (table.entity() != null && !listed().isEmpty()) {
            new EntityAdvice(binding, table).ofInsert(attributes());
        }
        WritePlan.Put put = new WritePlan.Put(
                keepsValues ? table : forms.withKeySpellings(givenTimes::contains),
                items,
                rules.keeping(any -> keepsValues).spelling(keepsValues ? Map.of() : forms.ofKey()),
                keepsValues
                        ? defaults.without(table.columns().stream()
                                .filter(Column::isNullable)
                                .map(Column::name)
                                .toList())
                        : defaults,
                conflict,
                insert.onConflict()
                        .map(clause -> ConflictTargets.of(clause, table, binding))
                        .orElse(WritePlan.ConflictTarget.KEY),
                conflict == Conflict.UPDATE ? conflictUpdate() : null,
                returning.bind(insert.returning(), ReturningBinder.WriteKind.INSERT));
        requireKeyToConflict(put);
        return insert.source() instanceof InsertQuery query
                ? new InsertQueryBinder(binding.under(insert.hints()), query, scope, put).bind()
                : BoundStatement.of(put);
    }

    /** Without a key, an upsert would add the row that it is meant to replace. DO NOTHING means no particular row, as in PostgreSQL. */
    private void requireKeyToConflict(WritePlan.Put put) {
        if ((put.conflict() == Conflict.REPLACE || put.conflict() == Conflict.UPDATE)
                && table.primaryKey().isEmpty()
                && put.target().uniques().isEmpty()) {
            throw BindingRefusals.invalid(
                    "table \"" + table.name()
                            + "\" has no primary key by which to find an existing row; add rows with a plain INSERT,"
                            + " or declare a key: ALTER TABLE " + DefinitionText.name(table.name())
                            + " ADD PRIMARY KEY (…)",
                    insert.table().position());
        }
    }

    private Conflict conflict() {
        if (insert.kind() != Statement.InsertKind.INSERT) {
            insert.onConflict().ifPresent(clause -> {
                throw BindingRefusals.invalid(
                        insert.kind() + " replaces the item anyway; ON CONFLICT goes with INSERT", clause.position());
            });
            return Conflict.REPLACE;
        }
        if (insert.onConflict().isEmpty()) {
            return Conflict.FAIL;
        }
        Statement.OnConflict clause = ConflictTargets.action(insert.onConflict().get());
        if (clause instanceof Statement.DoUpdate || clause instanceof Statement.DoOverwrite) {
            return Conflict.UPDATE;
        }
        return clause instanceof Statement.DoNothing ? Conflict.IGNORE : Conflict.REPLACE;
    }

    /** A row that replaces one of an entity view must not erase the attributes that the view does not show. */
    private Conflict keepsUnshown(Conflict conflict) {
        Entity entity = table.entity();
        if (conflict != Conflict.REPLACE
                || entity == null
                || (target.scope().view() == null && (entity.rules().stamps().isEmpty() || listed().isEmpty()))) {
            return conflict;
        }
        return Conflict.UPDATE;
    }

    /** The columns of the table that the statement lists. */
    private List<Identifier> listed() {
        if (insert.source() instanceof InsertRows rows) {
            return rows.columns();
        }
        return insert.source() instanceof InsertQuery query ? query.columns() : List.of();
    }

    /** The attributes that the rows have. A whole row may have any column, but it leaves those to the rules that they fill. */
    private List<String> attributes() {
        if (insert.source() instanceof InsertValue) {
            return table.entity().assignable().values().stream()
                    .filter(attribute -> !table.entity().fills(attribute))
                    .toList();
        }
        return listed().stream()
                .map(name -> scope.attribute(name, Use.ASSIGNED))
                .toList();
    }

    private ConflictUpdate conflictUpdate() {
        Statement.OnConflict action =
                insert.onConflict().map(ConflictTargets::action).orElse(null);
        Statement.DoUpdate clause = action instanceof Statement.DoUpdate update
                ? update
                : table.entity() == null
                        ? overwriting()
                        : new EntityUpsert(target, attributes(), insert.position())
                                .clause(!(action instanceof Statement.DoOverwrite));
        TableScope scope = target.scope();
        boolean isOpaque = insert.source() instanceof InsertValue value && !(value.value() instanceof MapLiteral);
        ConflictScope names = new ConflictScope(
                scope,
                isOpaque ? Use.TESTED : Use.READ,
                subquery -> binding.names()
                        .without(
                                table,
                                path -> scope.isTable(path.root()) || ConflictScope.isExcluded(path),
                                () -> new RelationBinder(binding)
                                        .computedFirst(subquery, UnaryOperator.identity(), with)));
        ExpressionBinder expressions = new ExpressionBinder(binding, names);
        List<Assignment> assignments = new AssignmentBinder(binding, table, scope, names).bind(clause.assignments());
        if (assignments.isEmpty() && table.entity() != null) {
            assignments = List.of(EntityUpsert.NO_CHANGE);
        }
        WritePredicate predicate = WritePredicate.of(table, clause.where().map(expressions::condition));
        return new ConflictUpdate(assignments, predicate.guard(assignments));
    }

    /** Assigns each inserted column its new value. */
    private Statement.DoUpdate overwriting() {
        Position position = insert.position();
        List<Identifier> listed = listed();
        List<Identifier> columns = listed.isEmpty()
                ? table.definition().columns().stream()
                        .map(column -> new Identifier(column.name(), true, position))
                        .toList()
                : listed;
        return new Statement.DoUpdate(
                columns.stream()
                        .filter(column -> table.isSqlTable()
                                || !table.primaryKey().contains(scope.attribute(column, Use.ASSIGNED)))
                        .map(column -> ConflictScope.takingInserted(column, position))
                        .toList(),
                Optional.empty(),
                position);
    }

    private List<Scalar> items() {
        if (insert.source() instanceof InsertValue value) {
            return List.of(table.entity() == null ? item(value.value()) : rowOfView(value.value()));
        }
        return rows((InsertRows) insert.source());
    }

    // ---- VALUE {..} ----

    private Scalar rowOfView(Expression value) {
        Entity entity = table.entity();
        Map<String, String> attributes = target.scope().view() == null ? null : entity.assignable();
        return new Scalar.Call(
                new RowOfView(entity.rules().view(), attributes, forms.ofWholeItem()),
                List.of(
                        attributes != null && value instanceof MapLiteral map
                                ? columnsOfView(map, attributes)
                                : item(value)));
    }

    private Scalar columnsOfView(MapLiteral map, Map<String, String> attributes) {
        checkOnce(map.entries().stream()
                .map(entry -> new InsertedColumn(entry.name(), entry.position()))
                .toList());
        List<Scalar> operands = new ArrayList<>();
        map.entries().forEach(entry -> {
            Scalar value = values.bindValue(entry.value());
            operands.add(new Scalar.Constant(AttributeValue.of(entry.name())));
            operands.add(inStoredForm(attributes.getOrDefault(entry.name(), entry.name()), value));
        });
        return new Scalar.Call(ScalarFunctions.MAP, operands);
    }

    private Scalar inStoredForm(String attribute, Scalar value) {
        SqlType type = forms.typeOf(value, values.types());
        if (type.isTimestamp()) {
            givenTimes.add(attribute);
        }
        return forms.of(attribute, value, type, false);
    }

    private Scalar item(Expression value) {
        if (value instanceof Expression.Parameter parameter) {
            Scalar argument = values.bind(parameter);
            binding.parameters().expect(parameter, SqlType.MAP, null);
            return argument;
        }
        if (!(value instanceof MapLiteral map)) {
            throw BindingRefusals.invalid(
                    "INSERT takes an item: VALUE {'name': value, ..} or VALUE ?", value.position());
        }
        List<InsertedColumn> columns = new ArrayList<>();
        List<Expression> row = new ArrayList<>();
        map.entries().forEach(entry -> {
            columns.add(new InsertedColumn(
                    scope.stored(new Identifier(entry.name(), true, entry.position())), entry.position()));
            row.add(entry.value());
        });
        return item(columns, row, map.position());
    }

    /** An attribute to write, and where it is named. */
    private record InsertedColumn(String name, Position position) {}

    private Scalar value(Expression written, ColumnRule column) {
        Scalar spelt = AssignedValueBinder.asSpelt(values, written, column);
        return spelt == null ? values.bindValue(written) : spelt;
    }

    private Scalar item(List<InsertedColumn> columns, List<Expression> row, Position position) {
        checkOnce(columns);
        List<Scalar> operands = new ArrayList<>(columns.size() * 2);
        for (int i = 0; i < columns.size(); i++) {
            String name = columns.get(i).name();
            if (DefaultBinder.isKeyword(row.get(i))) {
                continue;
            }
            if (table.rules().declarations().generated().containsKey(name)
                    && !(row.get(i) instanceof Expression.Parameter)) {
                throw RowRules.takesNoValue(name, row.get(i).position());
            }
            AssignedValueBinder.tryLiteral(row.get(i), rules.of(name), binding);
            Scalar value = values.ofCatalog()
                    .assigned(value(row.get(i), rules.of(name)), rules.of(name).type());
            expect(row.get(i), name);
            checkKey(name, row.get(i), value);
            values.matched().requireAssignable(row.get(i), value, rules.of(name));
            value = AssignedValueBinder.time(
                    values,
                    row.get(i),
                    values.dialect()
                            .assigned(
                                    values.numbers()
                                            .converted(value, rules.of(name).type()),
                                    rules.of(name)),
                    rules.of(name));
            operands.add(new Scalar.Constant(AttributeValue.of(name)));
            Scalar formed =
                    insert.source() instanceof InsertValue && values.types().of(value) == SqlType.STRING
                            ? value
                            : forms.ofText(name, row.get(i), inStoredForm(name, value));
            operands.add(asShown(
                    name,
                    row.get(i),
                    values.types().asTextOfJson(formed, rules.of(name).type())));
        }
        checkComplete(columns, position);
        return new Scalar.Call(ScalarFunctions.MAP, operands);
    }

    /** Lets text take the types that the sample shows. The literals of an item stay as written. */
    private Scalar asShown(String attribute, Expression written, Scalar value) {
        boolean isExact = insert.source() instanceof InsertValue && !(written instanceof Expression.Parameter);
        if (isExact
                || scope.column(attribute)
                        .filter(column -> !column.isDocument() && column.type() != SqlType.ANY)
                        .isPresent()) {
            return value;
        }
        AttributeType literal = binding.literals().type(value);
        StoredForm form = AssignedValueBinder.form(
                binding,
                table,
                attribute,
                target.scope().shownType(attribute),
                AssignedValueBinder.origin(written, values.types().of(value)));
        if (literal != null && literal != AttributeType.S && !(literal == AttributeType.L && form.showsSets())) {
            return value;
        }
        Scalar shaped = value;
        if (takesShape(form, written)) {
            binding.parameters().keepText(written);
            shaped = new Scalar.Call(
                    new ShapedText(binding.catalog().samples(), table, attribute, form.shown()), List.of(value));
        }
        return form.showsOtherThanText() && scope.column(attribute).isEmpty()
                ? new Scalar.Call(form, List.of(shaped))
                : shaped;
    }

    /** In a column of mixed types, a quoted literal stays text: its writer, unlike a grid, could have left out the quotes. */
    private boolean takesShape(StoredForm form, Expression written) {
        if (form.shown() == SqlType.ANY) {
            return written instanceof Expression.Parameter
                    && insert.source() instanceof InsertRows
                    && binding.names()
                            .find(table, new Identifier(form.name(), true, written.position()))
                            .isPresent();
        }
        return form.origin() == StoredForm.Origin.UNTYPED
                && (form.shown() == SqlType.MAP || (form.shown() == SqlType.LIST && !isVector(form.name())));
    }

    private boolean isVector(String attribute) {
        return VectorValues.dimensionsOf(table.definition(), attribute) >= 0;
    }

    private static void checkOnce(List<InsertedColumn> columns) {
        Set<String> names = new HashSet<>();
        for (InsertedColumn column : columns) {
            if (!names.add(column.name())) {
                throw BindingRefusals.invalid("attribute " + column.name() + " is named twice", column.position());
            }
        }
    }

    private void checkComplete(List<InsertedColumn> columns, Position position) {
        for (String key : table.givenKey()) {
            if (!defaults.fills(key)
                    && columns.stream().noneMatch(column -> column.name().equals(key))) {
                QueryException refusal = new QueryException(QueryErrorCode.NULL_KEY, RefusalTexts.keyMissing(key));
                throw BindingRefusals.at(refusal, position);
            }
        }
    }

    private void checkKey(String name, Expression expression, Scalar value) {
        KeyType key = KeyType.of(table, name);
        if (key == null || defaults.isIdentity(name)) {
            return;
        }
        AttributeType actual = binding.literals().type(value);
        if (actual == AttributeType.NULL || value instanceof Scalar.Missing) {
            throw new QueryException(
                    QueryErrorCode.NULL_KEY, "key attribute " + name + " must have a value", expression.position());
        }
    }

    private void expect(Expression expression, String attribute) {
        SqlType type = scope.column(attribute).map(column -> column.type()).orElse(SqlType.ANY);
        binding.parameters()
                .expect(expression, TableTraits.writtenAs(type, scope.table().definition()), attribute);
    }

    // ---- (columns) VALUES (..), (..) ----

    private List<Scalar> rows(InsertRows rows) {
        boolean isOfDefaults = rows.rows().get(0).elements().isEmpty();
        List<InsertedColumn> columns =
                rows.columns().isEmpty() && !isOfDefaults ? declared(rows) : named(rows.columns());
        String advice = rows.columns().isEmpty() ? " that the table declares; name the columns before VALUES" : "";
        List<Scalar> items = new ArrayList<>(rows.rows().size());
        for (RowValue row : rows.rows()) {
            if (row.elements().size() != columns.size()) {
                throw BindingRefusals.invalid(
                        "this row has " + row.elements().size() + " values for " + columns.size() + " columns" + advice,
                        row.position());
            }
            items.add(item(columns, row.elements(), row.position()));
        }
        return items;
    }

    private List<InsertedColumn> named(List<Identifier> names) {
        List<InsertedColumn> columns = new ArrayList<>(names.size());
        names.forEach(name -> columns.add(new InsertedColumn(scope.attribute(name, Use.ASSIGNED), name.position())));
        return columns;
    }

    private List<InsertedColumn> declared(InsertRows rows) {
        List<ColumnDefinition> declared = table.description().definition().columns();
        if (declared.isEmpty()) {
            throw BindingRefusals.invalid(
                    "table " + table.name() + " declares no columns: name them, INSERT INTO " + table.name()
                            + " (a, b) VALUES ..",
                    rows.position());
        }
        return declared.stream()
                .map(column -> new InsertedColumn(column.name(), rows.position()))
                .toList();
    }
}
