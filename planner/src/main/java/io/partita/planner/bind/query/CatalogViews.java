package io.partita.planner.bind.query;

import io.partita.parser.syntax.Identifier;
import io.partita.parser.syntax.Relation;
import io.partita.planner.bind.bound.BoundRelation;
import io.partita.planner.model.error.QueryErrorCode;
import io.partita.planner.model.error.QueryException;
import io.partita.planner.model.plan.CatalogView;
import io.partita.planner.model.plan.RowNode;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Binds the views of {@code information_schema}. */
final class CatalogViews {
    /** The catalog is not counted before it is read. */
    private static final double ROWS = 100;

    private CatalogViews() {}

    /**
     * The view that a reference means, or null.
     *
     * @throws QueryException UNKNOWN_TABLE if the schema has no such view
     */
    static @Nullable CatalogView find(Relation.TableReference reference) {
        if (reference.index().isEmpty() || !reference.table().text().equalsIgnoreCase(CatalogView.SCHEMA)) {
            return null;
        }
        Identifier name = reference.index().get();
        return Stream.of(CatalogView.values())
                .filter(view -> view.name().equalsIgnoreCase(name.text()))
                .findFirst()
                .orElseThrow(() -> new QueryException(
                        QueryErrorCode.UNKNOWN_TABLE,
                        CatalogView.SCHEMA + " has the views tables and columns, but not " + name.text()
                                + "; SHOW and JDBC's DatabaseMetaData tell the rest",
                        name.position()));
    }

    static BoundRelation.Query bind(CatalogView view) {
        return new BoundRelation.Query(
                new BoundRelation.Planned(
                        new RowNode.Catalog(view, null), view.columns().size(), ROWS),
                view.columns());
    }
}
