package io.partita.jdbc.metadata;

import io.partita.engine.api.table.ColumnDefault;
import io.partita.engine.api.table.ColumnDefinition;
import io.partita.jdbc.value.JdbcType;
import io.partita.jdbc.value.TypeMapping;
import io.partita.planner.catalog.SqlCatalog;
import io.partita.planner.catalog.constraint.Declarations;
import io.partita.planner.catalog.table.Column;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.plans.Plan;
import io.partita.planner.plans.RowNode;
import io.partita.planner.plans.RowTree;
import io.partita.planner.plans.WritePlan;
import io.partita.planner.plans.path.AccessPath;
import io.partita.planner.values.session.Meaning;
import io.partita.planner.values.type.ColumnDescription;
import io.partita.planner.values.type.DeclaredType;
import io.partita.planner.values.type.Domain;
import io.partita.planner.values.type.ParameterDescription;
import io.partita.planner.values.type.SqlType;
import io.partita.planner.values.type.ValueForm;
import io.partita.planner.values.type.VectorValues;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Completes what a plan knows of its columns and parameters with declarations and samples. */
public final class DescribedTypes {
    private final Supplier<SqlCatalog> catalog;
    private final TypeMapping mapping;

    /** @param catalog asked each time, since a transaction that defines tables has a catalog of its own */
    public DescribedTypes(Supplier<SqlCatalog> catalog, TypeMapping mapping) {
        this.catalog = catalog;
        this.mapping = mapping;
    }

    /** The columns that executing the plan returns; null if it has no rows, or only the execution knows them. */
    public @Nullable List<ColumnDescription> columns(Plan plan) {
        if (plan instanceof Plan.Reading reading) {
            RowNode node = reading.root();
            while (node instanceof RowNode.Limit
                    || node instanceof RowNode.Distinct
                    || node instanceof RowNode.WithSubqueries) {
                node = RowTree.inputs(node).get(0);
            }
            return node instanceof RowNode.AllAttributes all ? allColumns(all.table()) : reading.columns();
        } else if (plan instanceof Plan.Locking locking) {
            return columns(locking.visible());
        } else if (plan instanceof Plan.AdvisoryLocking advisory) {
            return columns(advisory.query());
        } else if (plan instanceof Plan.BulkWriting bulk && bulk.isDryRun()) {
            return bulk.columns();
        } else if (plan instanceof Plan.Staged staged) {
            return columns(staged.main());
        } else if (plan instanceof Plan.Writing writing && writing.write().returned() != null) {
            WritePlan.Returned returned = writing.write().returned();
            boolean isWholeItem =
                    returned.outputs().isEmpty() && !returned.columns().isEmpty();
            return isWholeItem ? allColumns(writing.write().table()) : returned.columns();
        }
        return null;
    }

    /** The number, from 1, that the column of a result has in its table; 0 if it is computed, undeclared or of a view. */
    public int numberInTable(ColumnDescription column) {
        return column.table() == null
                        || column.attribute() == null
                        || column.source() != null
                        || !catalog.get().hasTable(column.table())
                ? 0
                : catalog.get().table(column.table()).columns().stream()
                                .map(Column::name)
                                .toList()
                                .indexOf(column.attribute())
                        + 1;
    }

    /** The declared type of a table's column, or of its elements, if another type stands in for it; otherwise null. */
    public @Nullable DeclaredType alias(ColumnDescription column) {
        if (column.table() == null
                || column.attribute() == null
                || !catalog.get().hasTable(column.table())) {
            return null;
        }
        Declarations declared = catalog.get().table(column.table()).rules().declarations();
        String alias = declared.types().get(column.attribute()) instanceof Domain domain
                ? domain.alias()
                : declared.notes().aliases().get(column.attribute());
        return alias == null ? null : DeclaredType.of(alias);
    }

    private List<ColumnDescription> allColumns(SqlTable table) {
        return catalog.get().samples().describe(table).columns().stream()
                .map(column -> new ColumnDescription(column.name(), column.type(), table.name(), column.name())
                        .required(table.requiresInStar(column.name()))
                        .withForm(table.form(column.name()))
                        .withOrigin(table.origin()))
                .toList();
    }

    /** The type of a column of a result. */
    public JdbcType of(ColumnDescription column) {
        if (column.form().equals(ValueForm.VECTOR) && column.attribute() == null) {
            return JdbcType.of(column.type(), mapping, DeclaredType.of(VectorValues.TYPE), false);
        }
        SqlType element = column.form().element();
        if ((element == null ? column.form() : column.form().ofElement()).equals(ValueForm.UUID)
                && column.attribute() == null
                && mapping.dialect().has(Meaning.COMPUTED_UUIDS)) {
            return JdbcType.of(column.type(), mapping, DeclaredType.of(element == null ? "UUID" : "UUID[]"), false);
        }
        // A view may know the type of its own items where those of its table differ.
        boolean isKnownByView = column.source() != null
                && column.isSampled()
                && column.type() != SqlType.ANY
                && column.attribute() != null
                && column.table() != null
                && catalog.get()
                        .samples()
                        .showsOtherType(
                                column.table(),
                                column.attribute(),
                                column.type().stored());
        return of(
                column.attribute() == null || isKnownByView ? column.type() : column.certainType(),
                column.attribute(),
                Stream.ofNullable(column.table())
                        .filter(catalog.get()::hasTable)
                        .map(catalog.get()::table));
    }

    /** The type of a parameter of the plan. */
    public JdbcType of(Plan plan, ParameterDescription parameter) {
        return of(parameter.type(), parameter.attribute(), tables(plan));
    }

    /** The planned type stays unless the tables that have the attribute agree. */
    private JdbcType of(SqlType planned, @Nullable String attribute, Stream<SqlTable> tables) {
        List<JdbcType> types = attribute == null
                ? List.of()
                : tables.flatMap(table -> find(planned, attribute, table).stream())
                        .distinct()
                        .toList();
        return types.size() == 1 ? types.get(0) : JdbcType.of(planned, mapping);
    }

    private Optional<JdbcType> find(SqlType planned, String attribute, SqlTable table) {
        Optional<Column> known = table.column(attribute);
        if (known.isPresent() || planned != SqlType.ANY) {
            return known.filter(column -> column.type() == planned)
                    .map(column -> of(column, table.description().definition().columns()));
        }
        return Optional.of(catalog.get().samples().typeOf(table, attribute))
                .filter(type -> type != SqlType.ANY)
                .map(type -> JdbcType.of(type, mapping));
    }

    /** The type of a column in a listing of metadata. */
    JdbcType listed(Column column, List<ColumnDefinition> declarations) {
        JdbcType type = of(column, declarations);
        return DeclaredType.of(column.declaredType()).element() == null ? type.withoutElementType(mapping) : type;
    }

    JdbcType of(Column column, List<ColumnDefinition> declarations) {
        for (ColumnDefinition declared : declarations) {
            if (declared.name().equals(column.name())) {
                return JdbcType.of(
                                column.type(),
                                mapping,
                                DeclaredType.of(declared),
                                declared.byDefault() instanceof ColumnDefault.Identity)
                        .inForm(column.enumType() == null ? ValueForm.NONE : ValueForm.of(column.enumType()), mapping);
            }
        }
        return JdbcType.of(column.type(), mapping);
    }

    private static Stream<SqlTable> tables(Plan plan) {
        if (plan instanceof Plan.Reading reading) {
            return reading.accesses().all().stream().flatMap(access -> tables(access.path()));
        } else if (plan instanceof Plan.Locking locking) {
            return tables(locking.query());
        } else if (plan instanceof Plan.Writing writing) {
            WritePlan write = writing.write();
            Stream<SqlTable> read = write instanceof WritePlan.PutEach put
                    ? tables(put.query())
                    : write instanceof WritePlan.EachFound found ? tables(found.query()) : Stream.empty();
            return Stream.concat(Stream.of(write.table()), read);
        }
        return Stream.empty();
    }

    private static Stream<SqlTable> tables(AccessPath path) {
        return path.targets().stream().limit(1).map(AccessPath.Target::table);
    }
}
