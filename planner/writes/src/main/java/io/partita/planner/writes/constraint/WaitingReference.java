package io.partita.planner.writes.constraint;

import io.partita.engine.api.item.Item;
import io.partita.planner.catalog.constraint.TableConstraint.ForeignKey;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.values.expression.Arguments;
import io.partita.planner.writes.transaction.CurrentItems;
import io.partita.planner.writes.transaction.DeferredCheck;

/** A row whose foreign key is checked again later, with the parts of its {@link ReferenceChecks}. */
record WaitingReference(Kind kind, ReferenceChecks.Found found, Arguments arguments, long write)
        implements DeferredCheck {
    enum Kind {
        LOST_PARENT,
        NEW_CHILD,

        /** A new child of which only the columns of the foreign key are known, because a definition may have changed its primary key. */
        NEW_VALUES;

        void check(ReferenceChecks checks, ReferenceChecks.Found row) {
            switch (this) {
                case LOST_PARENT -> checks.checkChildless(row);
                case NEW_CHILD -> checks.checkParent(row);
                case NEW_VALUES -> checks.checkParentOfAny(row);
            }
        }
    }

    @Override
    public String child() {
        return found.reference().child().name();
    }

    @Override
    public ForeignKey key() {
        return found.reference().key();
    }

    @Override
    public void run(CurrentItems items) {
        kind.check(new ReferenceChecks(items, arguments, write), found);
    }

    @Override
    public DeferredCheck following(SqlTable child, ForeignKey key, SqlTable parent) {
        Item values = kind == Kind.LOST_PARENT
                ? Reference.renamed(found.row(), key().referenced(), key.referenced())
                : Reference.renamed(found.row(), key().columns(), key.columns());
        return new WaitingReference(
                kind == Kind.LOST_PARENT ? kind : Kind.NEW_VALUES,
                new ReferenceChecks.Found(Reference.of(child, key, parent), values),
                arguments,
                write);
    }
}
