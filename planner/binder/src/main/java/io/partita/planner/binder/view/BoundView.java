package io.partita.planner.binder.view;

import io.partita.engine.api.expression.Path;
import io.partita.parser.syntax.Identifier;
import io.partita.planner.binder.bound.BoundQuery;
import io.partita.planner.binder.bound.BoundRelation;
import io.partita.planner.binder.context.Binding;
import io.partita.planner.binder.context.ViewReads;
import io.partita.planner.binder.table.TableScope;
import io.partita.planner.binder.table.ViewOutputs;
import io.partita.planner.catalog.entity.Entity;
import io.partita.planner.catalog.entity.EntityRules;
import io.partita.planner.catalog.entity.StatedEquations;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.type.ColumnDescription;
import io.partita.planner.values.type.SqlType;
import java.util.ArrayList;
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

        /** The rules of its clause, or of the view that it reads, or those among its conditions. Returns null if it is no entity view. */
        public @Nullable Entity entity() {
            EntityRules clause = query.hints().rules().trusted();
            StatedEquations stated = stated();
            EntityRules rules =
                    clause != null ? clause.of(name, query.conjuncts()) : stated == null ? null : stated.rules(name);
            return rules == null
                    ? null
                    : new Entity(rules, query.table().definition().key(), query.conjuncts(), shown());
        }

        private @Nullable StatedEquations stated() {
            return query.table().isSqlTable()
                            || query.index() != null
                            || query.hints().rules().trusted() != null
                    ? null
                    : StatedEquations.among(query.conjuncts(), query.table().definition(), shown());
        }

        private Map<String, Scalar> shown() {
            return isOpen() ? Map.of() : outputs().byLabel();
        }

        /**
         * The view as one reference reads it.
         *
         * @param isOfAbsence whether a write depends on the rows that the read does not find, so that it trusts no rule, and
         *     fails at a member that the view hides
         */
        OfItems asRead(boolean isOfAbsence) {
            StatedEquations stated = stated();
            EntityRules clause = query.hints().rules().trusted();
            return new OfItems(
                    name,
                    query.with(
                            stated == null ? query.conjuncts() : stated.watched(name, isOfAbsence),
                            isOfAbsence || clause == null ? null : clause.of(name, query.conjuncts())));
        }

        /** The same with a further column for each of some attributes. */
        OfItems exposing(List<String> attributes) {
            if (attributes.isEmpty() || isOpen()) {
                return this;
            }
            List<Scalar> scalars = new ArrayList<>(outputs().scalars());
            List<ColumnDescription> columns = new ArrayList<>(columns());
            for (String attribute : attributes) {
                scalars.add(new Scalar.Attribute(Path.of(attribute)));
                columns.add(new ColumnDescription(
                        ViewReads.storedName(attribute),
                        SqlType.ANY,
                        query.table().name(),
                        attribute));
            }
            return new OfItems(name, query.with(new BoundQuery.Columns(scalars, false), columns));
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
