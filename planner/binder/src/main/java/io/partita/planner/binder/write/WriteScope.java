package io.partita.planner.binder.write;

import io.partita.engine.api.expression.Path;
import io.partita.parser.syntax.Expression;
import io.partita.parser.syntax.Identifier;
import io.partita.parser.syntax.Operands;
import io.partita.parser.syntax.Query;
import io.partita.parser.syntax.Query.Output;
import io.partita.parser.syntax.Query.SelectItem;
import io.partita.parser.syntax.Relation;
import io.partita.planner.binder.bound.BoundRelation;
import io.partita.planner.binder.bound.FallibleQueries;
import io.partita.planner.binder.context.Binding;
import io.partita.planner.binder.query.RelationBinder;
import io.partita.planner.binder.scope.ForwardingScope;
import io.partita.planner.binder.table.TableScope;
import io.partita.planner.binder.table.ViewOutputs;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.type.ColumnDescription;
import io.partita.planner.values.type.SqlType;
import io.partita.planner.values.type.ValueForm;
import io.partita.planner.values.type.ValueOrigin;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The names of the table that an UPDATE or DELETE writes. A subquery stands for an attribute of its own, which the query
 * that finds the items makes beside what it reads of them.
 */
final class WriteScope extends ForwardingScope {
    private static final String PREFIX = "(subquery ";

    private final TableScope table;
    private final Binding binding;
    private final WrittenTable written;
    private final IdentityHashMap<Expression, ColumnDescription> columns = new IdentityHashMap<>();
    private final List<Expression> subqueries = new ArrayList<>();

    WriteScope(Binding binding, TableScope table, WrittenTable written) {
        super(table);
        this.table = table;
        this.binding = binding;
        this.written = written;
    }

    WrittenTable written() {
        return written;
    }

    /** Binds an assigned value. The query computes all of it if it reads other tables, or if a CASE keeps a subquery from failing. */
    Scalar value(Expression expression, Function<Expression, Scalar> binder) {
        int before = subqueries.size();
        if (!readsOthers(expression)) {
            Scalar value = binder.apply(expression);
            if (subqueries.size() == before || !value.has(this::guardsSubquery)) {
                return value;
            }
            keep(before);
        }
        return subquery(expression);
    }

    private boolean guardsSubquery(Scalar scalar) {
        return scalar instanceof Scalar.Call call
                && call.function().isConditional()
                && call.operands().stream()
                        .skip(1)
                        .anyMatch(operand -> operand.has(
                                part -> subqueryOf(part).filter(this::canFail).isPresent()));
    }

    private boolean canFail(Expression subquery) {
        return query(new Output(subquery, Optional.empty(), subquery.position()))
                                .relation()
                        instanceof BoundRelation.Block block
                && block.fields().stream().anyMatch(FallibleQueries::canFailWithin);
    }

    /** Whether an expression may read the tables after FROM, so that the query has to compute it, as it does a subquery. */
    private boolean readsOthers(Expression expression) {
        return written.others().isPresent()
                && Operands.anyMatch(expression, operand -> operand instanceof Expression.PathExpression);
    }

    /** Whether an attribute is none, but stands for a subquery. */
    static boolean isSubquery(String attribute) {
        return attribute.startsWith(PREFIX);
    }

    /** The attribute that stands for a subquery by its number. */
    static String name(int number) {
        return PREFIX + (number + 1) + ")";
    }

    /** The subqueries that have been met, in the order of their numbers. */
    List<Expression> subqueries() {
        return List.copyOf(subqueries);
    }

    /** Forgets all that came behind the first ones. */
    void keep(int count) {
        subqueries.subList(count, subqueries.size()).clear();
    }

    @Override
    public Scalar subquery(Expression expression) {
        subqueries.add(expression);
        return new Scalar.Attribute(Path.of(name(subqueries.size() - 1)));
    }

    @Override
    public SqlType type(Scalar leaf) {
        return column(leaf).map(ColumnDescription::type).orElseGet(() -> table.type(leaf));
    }

    @Override
    public ValueForm form(Scalar leaf) {
        return column(leaf).map(ColumnDescription::form).orElseGet(() -> table.form(leaf));
    }

    @Override
    public ValueOrigin valueOrigin(Scalar leaf) {
        return column(leaf).map(ColumnDescription::origin).orElseGet(() -> table.valueOrigin(leaf));
    }

    /** The list of a subquery is a SQL array, as it is in a query. */
    @Override
    public @Nullable String declaredType(Scalar leaf) {
        return column(leaf)
                .filter(column -> column.type() == SqlType.LIST)
                .map(column -> column.type().sqlName())
                .orElseGet(() -> table.declaredType(leaf));
    }

    /** The result of the subquery that a scalar stands for. */
    private Optional<ColumnDescription> column(Scalar leaf) {
        return subqueryOf(leaf).map(subquery -> columns.computeIfAbsent(subquery, this::describe));
    }

    private Optional<Expression> subqueryOf(Scalar leaf) {
        String attribute = table.attribute(leaf);
        for (int i = 0; i < subqueries.size(); i++) {
            if (name(i).equals(attribute)) {
                return Optional.of(subqueries.get(i));
            }
        }
        return Optional.empty();
    }

    private ColumnDescription describe(Expression subquery) {
        return columns(new Output(subquery, Optional.empty(), subquery.position()))
                .get(0);
    }

    /** Whether a path begins with one of the other tables, or with a column that one of them is known to have. */
    boolean isKnownToOthers(Expression.PathExpression path) {
        return isOtherTable(path.root()) || knownColumn(path.root()).isPresent();
    }

    boolean isOtherTable(Identifier name) {
        return otherNames().anyMatch(other -> other.text().equalsIgnoreCase(name.text()));
    }

    /** The column of this name that one of the tables is known to have. */
    Optional<ColumnDescription> knownColumn(Identifier name) {
        List<ColumnDescription> all = columns(new Query.AllColumns(Optional.empty(), name.position()));
        return ViewOutputs.find(all, name).stream().mapToObj(all::get).findFirst();
    }

    /** The names of the tables after FROM or USING, in their order. */
    Stream<Identifier> otherNames() {
        return written.others().stream().flatMap(WriteScope::names);
    }

    static Stream<Identifier> names(Relation relation) {
        if (relation instanceof Relation.Join join) {
            return Stream.concat(names(join.left()), names(join.right()));
        }
        Optional<Identifier> own = relation instanceof Relation.TableReference table
                ? table.alias().or(() -> Optional.of(table.table()))
                : relation instanceof Relation.Derived derived
                        ? derived.alias()
                        : relation instanceof Relation.TableFunction function ? function.alias() : Optional.empty();
        return own.stream();
    }

    /** The columns that an item has in the query of the write. */
    List<ColumnDescription> columns(SelectItem item) {
        return query(item).columns();
    }

    private BoundRelation.Query query(SelectItem item) {
        return new RelationBinder(binding)
                .statement(written.query(List.of(item), Optional.empty()))
                .query();
    }

    @Override
    public boolean isOfWrite() {
        return true;
    }
}
