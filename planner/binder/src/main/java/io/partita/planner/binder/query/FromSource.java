package io.partita.planner.binder.query;

import io.partita.engine.api.expression.Path;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.table.IndexDefinition;
import io.partita.engine.api.table.IndexProjection;
import io.partita.parser.syntax.Identifier;
import io.partita.parser.syntax.Position;
import io.partita.planner.binder.bound.BoundHints;
import io.partita.planner.binder.bound.BoundRelation;
import io.partita.planner.binder.bound.OpenStar;
import io.partita.planner.binder.context.Binding;
import io.partita.planner.binder.scope.DocumentPlace;
import io.partita.planner.binder.scope.KeyType;
import io.partita.planner.binder.syntax.ColumnLabels;
import io.partita.planner.binder.table.TableScope;
import io.partita.planner.binder.table.ViewOutputs;
import io.partita.planner.catalog.names.OtherAttributes;
import io.partita.planner.catalog.names.StatementNames;
import io.partita.planner.catalog.names.UnsampledName.Use;
import io.partita.planner.catalog.table.Column;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.function.RowIdentity;
import io.partita.planner.values.type.ColumnDescription;
import io.partita.planner.values.type.SqlType;
import io.partita.planner.values.type.ValueOrigin;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What stands in FROM under one name. Its columns are numbered in the order in which the statement needs them. */
abstract sealed class FromSource {
    static final Scalar PRESENT = new Scalar.Constant(AttributeValue.of(true));
    private static final ColumnDescription MARKER = new ColumnDescription("", SqlType.BOOLEAN, null, null);

    private final Identifier name;
    private boolean isOptional;

    FromSource(Identifier name) {
        this.name = name;
    }

    Identifier name() {
        return name;
    }

    /** Notes that an outer join keeps rows that have no partner in this source. */
    void makeOptional() {
        isOptional = true;
    }

    boolean isOptional() {
        return isOptional;
    }

    boolean isNamed(Identifier other) {
        return matches(name, other);
    }

    static boolean matches(Identifier name, Identifier other) {
        return name.text().equals(other.text())
                || (!name.quoted() && !other.quoted() && name.text().equalsIgnoreCase(other.text()));
    }

    /** How many columns there are by now. */
    abstract int width();

    /** The column of this name, if it is known that there is one. */
    abstract OptionalInt known(Identifier column);

    /** The same, also by a sample of the items. */
    OptionalInt sampled(Identifier column) {
        return known(column);
    }

    /** The type of a {@link #known} column. Asking for it does not make the statement read the column. */
    abstract Optional<SqlType> knownType(Identifier column);

    /** The same, also by a sample of the items. */
    Optional<SqlType> sampledType(Identifier column) {
        return knownType(column);
    }

    /** Null if {@link #all} are all the attributes that a row can have. */
    @Nullable
    OpenStar star() {
        return null;
    }

    /** The hidden column of a source that has a {@link #star}. */
    int otherAttributes() {
        throw new IllegalStateException("the source has no star");
    }

    /** Adds a hidden column that no row has NULL in, so that the row which an outer join makes up can be told from one of NULLs. */
    abstract int marker();

    /** Refuses the name of a column if another column has it too. */
    void requireOne(int column, Position position) {}

    /** What is to be said of a column. */
    abstract ColumnDescription describe(int column);

    /** The type of the table's own key that a column is, or null. */
    @Nullable
    KeyType keyType(int column) {
        return null;
    }

    DocumentPlace place(int column) {
        return DocumentPlace.UNKNOWN;
    }

    /** The origins of the tables that it is known to read. */
    abstract Stream<ValueOrigin> origins();

    /** All columns that are known, for a star. */
    abstract List<Integer> all();

    private static Optional<SqlType> typeAmong(List<ColumnDescription> columns, Identifier name) {
        return ViewOutputs.find(columns, name).stream()
                .mapToObj(place -> columns.get(place).type())
                .findFirst();
    }

    /** A table: any name may be an attribute of it. */
    static final class OfTable extends FromSource {
        private final Binding binding;
        private final SqlTable table;
        private final @Nullable IndexDefinition index;
        private final Position position;
        private final List<Scalar> outputs = new ArrayList<>();
        private final TableScope scope;

        OfTable(Identifier name, Binding binding, SqlTable table, @Nullable IndexDefinition index, Position position) {
            super(name);
            this.binding = binding;
            this.table = table;
            this.index = index;
            this.position = position;
            this.scope = new TableScope(binding, table, name);
        }

        @Override
        Stream<ValueOrigin> origins() {
            return Stream.of(table.origin());
        }

        TableScope scope() {
            return scope;
        }

        BoundRelation.Items bound(BoundHints hints) {
            return new BoundRelation.Items(
                    table, index == null ? null : index.name(), List.of(), outputs, hints, position);
        }

        @Override
        int width() {
            return outputs.size();
        }

        @Override
        OptionalInt known(Identifier column) {
            return StatementNames.declared(table, column).isPresent() ? sampled(column) : OptionalInt.empty();
        }

        @Override
        Optional<SqlType> knownType(Identifier column) {
            return StatementNames.declared(table, column).map(Column::type);
        }

        @Override
        Optional<SqlType> sampledType(Identifier column) {
            return binding.names().find(table, column).map(Column::type);
        }

        @Override
        OptionalInt sampled(Identifier column) {
            return binding.names().find(table, column).isPresent()
                    ? OptionalInt.of(column(new Scalar.Attribute(Path.of(scope.attribute(column)))))
                    : OptionalInt.empty();
        }

        @Override
        @Nullable
        OpenStar star() {
            // The whole item of a named index is its entry, while the columns are those of the table.
            if (index != null && index.projection().kind() != IndexProjection.Kind.ALL) {
                return null;
            }
            return new OpenStar(
                    List.of(table),
                    expanded().filter(name -> table.column(name).isEmpty()).collect(Collectors.toSet()));
        }

        @Override
        int otherAttributes() {
            return column(new Scalar.Call(
                    new OtherAttributes(expanded().collect(Collectors.toSet())), List.of(new Scalar.WholeItem())));
        }

        @Override
        int marker() {
            return column(PRESENT);
        }

        private Stream<String> expanded() {
            return binding.names().expand(table).columns().stream().map(Column::name);
        }

        @Override
        DocumentPlace place(int column) {
            return DocumentPlace.of(outputs.get(column), scope);
        }

        /** The scalar over an item that a column is. */
        Scalar output(int column) {
            return outputs.get(column);
        }

        /** The column that a scalar over an item is. */
        int column(Scalar output) {
            int column = outputs.indexOf(output);
            if (column < 0) {
                column = outputs.size();
                outputs.add(output);
            }
            return column;
        }

        @Override
        ColumnDescription describe(int column) {
            Scalar output = outputs.get(column);

            String label = output instanceof Scalar.Attribute path
                    ? ColumnLabels.of(path.path())
                    : output instanceof Scalar.Call call && call.function() == RowIdentity.CTID
                            ? RowIdentity.COLUMN
                            : name().text();
            return scope.describe(label, output);
        }

        @Override
        @Nullable
        KeyType keyType(int column) {
            return scope.keyType(outputs.get(column));
        }

        @Override
        List<Integer> all() {
            List<Integer> columns = new ArrayList<>();
            for (Column column : binding.names().expand(table).columns()) {
                columns.add(column(new Scalar.Attribute(Path.of(column.name()))));
            }
            return columns;
        }
    }

    /** A view of the items of one table: those of its columns that are named. */
    static final class OfView extends FromSource {
        private final ViewOutputs view;
        private final TableScope scope;
        private final List<Integer> used = new ArrayList<>();

        OfView(Identifier name, ViewOutputs view, TableScope scope) {
            super(name);
            this.view = view;
            this.scope = scope;
        }

        @Override
        Stream<ValueOrigin> origins() {
            return Stream.of(scope.table().origin());
        }

        /** What is needed of an item. */
        List<Scalar> outputs() {
            return used.stream().map(this::output).toList();
        }

        private Scalar output(int ofView) {
            return ofView < view.scalars().size() ? view.scalars().get(ofView) : PRESENT;
        }

        @Override
        int marker() {
            return use(view.scalars().size());
        }

        @Override
        int width() {
            return used.size();
        }

        @Override
        OptionalInt known(Identifier column) {
            OptionalInt found = view.find(column);
            found.ifPresent(ofView -> scope.used(view.scalars().get(ofView), Use.READ));
            return found.isEmpty() ? found : OptionalInt.of(use(found.getAsInt()));
        }

        @Override
        DocumentPlace place(int column) {
            return DocumentPlace.of(output(used.get(column)), scope);
        }

        @Override
        Optional<SqlType> knownType(Identifier column) {
            return typeAmong(view.columns(), column);
        }

        private int use(int column) {
            if (!used.contains(column)) {
                used.add(column);
            }
            return used.indexOf(column);
        }

        @Override
        ColumnDescription describe(int column) {
            return used.get(column) < view.columns().size() ? view.columns().get(used.get(column)) : MARKER;
        }

        @Override
        @Nullable
        KeyType keyType(int column) {
            return scope.keyType(output(used.get(column)));
        }

        @Override
        List<Integer> all() {
            List<Integer> columns = new ArrayList<>();
            for (int i = 0; i < view.columns().size(); i++) {
                scope.used(view.scalars().get(i), Use.READ);
                columns.add(use(i));
            }
            return columns;
        }
    }

    /** A query or a function: its columns are known. */
    static non-sealed class OfColumns extends FromSource {
        private final List<ColumnDescription> columns;
        private final List<Integer> shown;
        private final @Nullable OpenStar star;
        private boolean hasMarker;

        /**
         * @param shown which of the columns a star stands for
         */
        OfColumns(Identifier name, List<ColumnDescription> columns, List<Integer> shown, @Nullable OpenStar star) {
            super(name);
            this.star = star;
            this.columns = List.copyOf(columns);
            this.shown = List.copyOf(shown);
        }

        @Override
        Stream<ValueOrigin> origins() {
            return columns.stream()
                    .filter(column -> column.table() != null || column.isOfSqlTables())
                    .map(ColumnDescription::origin);
        }

        @Override
        int width() {
            return columns.size() + (star == null ? 0 : 1) + (hasMarker ? 1 : 0);
        }

        @Override
        int otherAttributes() {
            return columns.size();
        }

        @Override
        int marker() {
            hasMarker = true;
            return width() - 1;
        }

        /** The outputs that its relation needs, of which the marker may be the last. */
        List<Scalar> outputs(List<Scalar> own, Scalar marker) {
            return hasMarker ? Stream.concat(own.stream(), Stream.of(marker)).toList() : own;
        }

        /** The same for the rows of a query. */
        BoundRelation marked(BoundRelation rows) {
            return hasMarker
                    ? new BoundRelation.Block(
                            rows,
                            PickedRows.fields(rows),
                            null,
                            null,
                            List.of(),
                            outputs(PickedRows.range(0, rows.width()), PRESENT),
                            false,
                            List.of(),
                            BoundRelation.Bounds.NONE)
                    : rows;
        }

        @Override
        void requireOne(int column, Position position) {
            String label = describe(column).label();
            if (shown.stream()
                            .filter(place -> columns.get(place).label().equals(label))
                            .count()
                    > 1) {
                throw new QueryException(
                        QueryErrorCode.AMBIGUOUS_NAME,
                        (name().text().isEmpty() ? "the subquery" : name().text()) + " has several columns called "
                                + label + "; give them different names with AS",
                        position);
            }
        }

        @Override
        @Nullable
        OpenStar star() {
            return star;
        }

        @Override
        OptionalInt known(Identifier column) {
            return ViewOutputs.find(columns, column);
        }

        @Override
        Optional<SqlType> knownType(Identifier column) {
            return typeAmong(columns, column);
        }

        @Override
        ColumnDescription describe(int column) {
            return column < columns.size()
                    ? columns.get(column)
                    : column == columns.size() && star != null ? OpenStar.COLUMN : MARKER;
        }

        @Override
        List<Integer> all() {
            return shown;
        }

        /** The only column, if there is but one: what the source's own name stands for. */
        Optional<SqlType> only() {
            return shown.size() == 1 ? Optional.of(columns.get(shown.get(0)).type()) : Optional.empty();
        }
    }

    /** A variable that ranges over values. Its first column is the value, and its second is the place or name that AT gives. */
    static final class OfValues extends OfColumns {
        private final DocumentPlace place;
        private final boolean isOfSql;

        /** @param isOfSql whether SQL has such a variable too, so that its star is one column in the dialect postgresql */
        OfValues(
                Identifier name,
                List<ColumnDescription> columns,
                List<Integer> shown,
                DocumentPlace place,
                boolean isOfSql) {
            super(name, columns, shown, null);
            this.place = place;
            this.isOfSql = isOfSql;
        }

        boolean isOfSql() {
            return isOfSql;
        }

        @Override
        DocumentPlace place(int column) {
            return column == 0 ? place : DocumentPlace.UNKNOWN;
        }
    }
}
