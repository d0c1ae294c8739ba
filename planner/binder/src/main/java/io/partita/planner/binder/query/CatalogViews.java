package io.partita.planner.binder.query;

import io.partita.parser.syntax.Identifier;
import io.partita.parser.syntax.Relation;
import io.partita.planner.binder.bound.BoundRelation;
import io.partita.planner.binder.context.Binding;
import io.partita.planner.catalog.RelationLookup;
import io.partita.planner.catalog.system.CatalogView;
import io.partita.planner.catalog.system.SystemCatalog;
import io.partita.planner.plans.RowNode;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.session.Meaning;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Binds the views of {@code information_schema} and {@code pg_catalog}. */
final class CatalogViews {

    private CatalogViews() {}

    /**
     * The view that a reference means, or null.
     *
     * @throws QueryException UNKNOWN_TABLE if the schema has no such view
     */
    static @Nullable CatalogView find(Relation.TableReference reference) {
        String first = reference.table().text();
        if (reference.index().isEmpty()) {
            return !first.regionMatches(true, 0, CatalogView.PREFIX, 0, CatalogView.PREFIX.length())
                    ? null
                    : SystemCatalog.views().stream()
                            .filter(view -> view.name().equalsIgnoreCase(first))
                            .findFirst()
                            .orElse(null);
        }
        List<CatalogView> views = SystemCatalog.views().stream()
                .filter(view -> view.namespace().text().equalsIgnoreCase(first))
                .toList();
        if (views.isEmpty()) {
            return null;
        }
        Identifier name = reference.index().get();
        return views.stream()
                .filter(view -> view.name().equalsIgnoreCase(name.text()))
                .findFirst()
                .orElseThrow(() -> new QueryException(
                        QueryErrorCode.UNKNOWN_TABLE,
                        views.get(0).namespace().text() + " has no view " + name.text()
                                + "; pg_class lists its views, and SHOW and JDBC's DatabaseMetaData tell the rest",
                        name.position()));
    }

    /** A table or view of the user hides a view of the catalog that is named without its schema. */
    static Optional<BoundRelation.Query> bind(Relation.TableReference reference, Binding binding) {
        return Optional.ofNullable(find(reference))
                .filter(view -> reference.index().isPresent() || !isHidden(reference.table(), binding))
                .map(view -> new BoundRelation.Query(
                        new BoundRelation.Planned(
                                new RowNode.Catalog(view, null),
                                view.descriptions().size()),
                        binding.has(Meaning.EXACT_CATALOG) ? view.exactDescriptions() : view.descriptions()));
    }

    private static boolean isHidden(Identifier name, Binding binding) {
        try {
            return RelationLookup.find(name, binding.catalog()) != null;
        } catch (QueryException failure) {
            if (!failure.isDenial()) {
                throw failure;
            }
            return false;
        }
    }

    /** How many columns of a source a star stands for. It leaves out the system columns of the catalog. */
    static int shown(BoundRelation.Query source) {
        return source.relation() instanceof BoundRelation.Planned planned
                        && planned.node() instanceof RowNode.Catalog catalog
                ? catalog.view().shown()
                : source.columns().size();
    }
}
