package io.partita.planner.binder.definition;

import io.partita.parser.syntax.Expression;
import io.partita.parser.syntax.Identifier;
import io.partita.parser.syntax.Operands;
import io.partita.parser.syntax.Position;
import io.partita.parser.syntax.Query;
import io.partita.parser.syntax.Relation;
import io.partita.parser.syntax.Statement;
import io.partita.parser.syntax.Statement.ColumnDeclaration;
import io.partita.parser.syntax.Statement.KeyRole;
import io.partita.parser.syntax.TypeName;
import io.partita.planner.binder.bound.BoundStatement;
import io.partita.planner.binder.context.Binding;
import io.partita.planner.binder.definition.sketch.Refusal;
import io.partita.planner.binder.query.RelationBinder;
import io.partita.planner.binder.type.ResolvedType;
import io.partita.planner.catalog.table.Column;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.catalog.table.TableTraits;
import io.partita.planner.plans.Plan;
import io.partita.planner.values.function.GeneratedSeries;
import io.partita.planner.values.session.Meaning;
import io.partita.planner.values.type.ColumnDescription;
import io.partita.planner.values.type.EnumType;
import io.partita.planner.values.type.SqlType;
import io.partita.planner.values.type.UserType;
import io.partita.planner.values.type.ValueForm;
import io.partita.planner.values.type.VectorValues;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * CREATE TABLE … AS to the declaration that it stands for. The rows of one document table keep its key and its kind if they have that
 * key. Any other query gives a table without a primary key.
 */
final class CopyDeclaration {
    private final Statement.CreateTableAs statement;
    private final Binding binding;
    private final Position position;

    CopyDeclaration(Statement.CreateTableAs statement, Binding binding) {
        this.statement = statement;
        this.binding = binding;
        this.position = statement.position();
    }

    BoundStatement bind() {
        return bind(new RelationBinder(binding).statement(statement.query()), Map.of());
    }

    /** @param tags those of a materialized view, which never has a key; or none */
    BoundStatement.Inserting bind(BoundStatement.Related query, Map<String, String> tags) {
        List<ColumnDescription> columns = query.query().columns();
        if (statement.columns().size() > columns.size()) {
            throw Refusal.invalid(
                    "the query has only " + columns.size() + " columns",
                    statement.columns().get(columns.size()).position());
        }
        List<Identifier> names = IntStream.range(0, columns.size())
                .mapToObj(place -> place < statement.columns().size()
                        ? statement.columns().get(place)
                        : new Identifier(columns.get(place).label(), true, position))
                .toList();
        SqlTable source = tags.isEmpty() ? source() : null;
        boolean isOfDocuments = source != null && !source.isSqlTable();
        List<Integer> key =
                isOfDocuments && !binding.has(Meaning.COPIES_WITHOUT_KEYS) ? key(source, columns) : List.of();
        List<ColumnDeclaration> declared = new ArrayList<>();
        for (int place = 0; place < columns.size(); place++) {
            if (!columns.get(place).isSampled()
                    || place < statement.columns().size()
                    || query.query().star() == null) {
                Optional<KeyRole> role = key.contains(place)
                        ? Optional.of(key.get(0) == place ? KeyRole.PARTITION_KEY : KeyRole.SORT_KEY)
                        : Optional.empty();
                declared.add(new ColumnDeclaration(
                        names.get(place),
                        type(columns.get(place)),
                        role,
                        false,
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        List.of(),
                        Optional.empty(),
                        false,
                        List.of(),
                        position));
            }
        }
        Statement.CreateTable create = new Statement.CreateTable(
                statement.ifNotExists(),
                statement.table(),
                declared,
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                (isOfDocuments || !tags.isEmpty())
                                && key.isEmpty()
                                && query.query().star() != null
                        ? open(statement.options(), position)
                        : statement.options(),
                position);
        return new BoundStatement.Inserting(
                query,
                rows -> new TableDeclaration(create, binding)
                        .marked(tags)
                        .bind(
                                statement.withData()
                                        ? new Plan.Filling(
                                                ((Plan.Reading) rows).revealed(),
                                                names.stream()
                                                        .map(Identifier::text)
                                                        .toList())
                                        : null));
    }

    /** The one table of which each row of the query is a row, or null. */
    private @Nullable SqlTable source() {
        return statement.query().with().isEmpty()
                        && statement.query().body() instanceof Query.Select select
                        && select.groupBy().isEmpty()
                        && select.items().stream().noneMatch(CopyDeclaration::makesRows)
                        && select.from().orElse(null) instanceof Relation.TableReference from
                        && binding.named(from.table()) instanceof SqlTable table
                ? table
                : null;
    }

    private static boolean makesRows(Query.SelectItem item) {
        return item instanceof Query.Output output
                && Operands.anyMatch(
                        output.expression(),
                        part -> part instanceof Expression.FunctionCall call
                                && GeneratedSeries.makesRows(call.name().text()));
    }

    /** The places of the key columns among those of the query; none if one is missing. */
    private static List<Integer> key(SqlTable source, List<ColumnDescription> columns) {
        List<@Nullable String> attributes =
                columns.stream().map(ColumnDescription::attribute).toList();
        return attributes.containsAll(source.primaryKey())
                ? source.primaryKey().stream().map(attributes::indexOf).toList()
                : List.of();
    }

    private TypeName type(ColumnDescription column) {
        Optional<Column> copied = column.table() == null || column.attribute() == null
                ? Optional.empty()
                : binding.catalog().table(column.table()).column(column.attribute());
        UserType user = copied.map(Column::userType).orElse(column.form().enumType());
        if (user != null) {
            TypeName named = new TypeName(TypeName.quoted(user.name()), List.of(), position);
            return user instanceof EnumType && column.type() == SqlType.LIST ? named.array() : named;
        }
        SqlType element = column.form().element();
        if (copied.isEmpty() && element != null && column.type() == SqlType.LIST) {
            return ResolvedType.declared(element.sqlName(), position).array();
        }
        TypeName type =
                ResolvedType.declared(copied.map(Column::declaredType).orElseGet(() -> computed(column)), position);
        return copied.map(own -> binding.catalog()
                        .table(column.table())
                        .rules()
                        .declarations()
                        .notes()
                        .aliases()
                        .get(own.name()))
                .map(alias -> type.element()
                        .map(single -> single.standingFor(alias).array())
                        .orElseGet(() -> type.standingFor(alias)))
                .orElse(type);
    }

    private String computed(ColumnDescription column) {
        if (column.form().equals(ValueForm.VECTOR)) {
            return VectorValues.TYPE;
        } else if (!column.isOfSqlTables() && !binding.has(Meaning.TYPED_NUMBERS)) {
            return column.certainType().sqlName();
        } else if (column.form().equals(ValueForm.REAL)) {
            return "REAL";
        }
        return column.form().equals(ValueForm.SMALLINT)
                ? "SMALLINT"
                : column.inItsForm().certainType().sqlName();
    }

    /** A SQL table that takes whole documents declares none of their further attributes. */
    private static List<Statement.Option> open(List<Statement.Option> options, Position position) {
        Statement.Option open = new Statement.Option(
                new Identifier("columns", false, position),
                new Expression.StringLiteral(TableTraits.OPEN, position),
                position);
        return options.stream()
                        .anyMatch(option -> option.name()
                                .text()
                                .equalsIgnoreCase(open.name().text()))
                ? options
                : Stream.concat(options.stream(), Stream.of(open)).toList();
    }
}
