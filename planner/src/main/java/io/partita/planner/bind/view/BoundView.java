package io.partita.planner.bind.view;

import io.partita.parser.syntax.Identifier;
import io.partita.planner.bind.bound.BoundQuery;
import io.partita.planner.bind.bound.BoundRelation;
import io.partita.planner.bind.context.Binding;
import io.partita.planner.bind.table.TableScope;
import io.partita.planner.bind.table.ViewOutputs;
import io.partita.planner.model.entity.Entity;
import io.partita.planner.model.type.ColumnDescription;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A view with all names of its definition resolved. */
public sealed interface BoundView {

    /** The columns that it is known to have. */
    List<ColumnDescription> columns();

    /**
     * Items of one table, filtered and projected: the table stands for the view wherever the view is read, with the
     * view's conditions, and with its outputs in the place of the names of its columns.
     *
     * @param query without order, limits and DISTINCT; of all attributes if any name may be a column of the view
     */
    record OfItems(String name, BoundQuery query) implements BoundView {
        public boolean isOpen() {
            return query.output() instanceof BoundQuery.AllAttributes;
        }

        /** Returns null unless it states how keys are made. */
        public @Nullable Entity entity() {
            return query.table().isSqlTable() || query.index() != null
                    ? null
                    : Entity.of(
                            name,
                            query.table().definition(),
                            query.conjuncts(),
                            isOpen() ? Map.of() : outputs().byLabel());
        }

        /** The names of the view in a statement. */
        public TableScope scope(Binding binding, @Nullable Identifier alias) {
            return isOpen()
                    ? new TableScope(
                            binding,
                            query.table(),
                            alias == null ? new Identifier(name, false, query.position()) : alias)
                    : new TableScope(binding, query.table(), alias, outputs());
        }

        /** The columns of a view that is not open. */
        public ViewOutputs outputs() {
            return new ViewOutputs(name, columns(), ((BoundQuery.Columns) query.output()).scalars());
        }

        @Override
        public List<ColumnDescription> columns() {
            return query.columns();
        }
    }

    /** Any other query. */
    record OfRows(BoundRelation.Query query) implements BoundView {
        @Override
        public List<ColumnDescription> columns() {
            return query.columns();
        }
    }
}
