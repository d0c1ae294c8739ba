package io.partita.planner.binder;

import io.partita.engine.api.CallLimit;
import io.partita.engine.api.item.AttributeType;
import io.partita.parser.script.Qualifiers;
import io.partita.parser.syntax.Identifier;
import io.partita.parser.syntax.Position;
import io.partita.parser.syntax.Statement;
import io.partita.planner.binder.context.Binding;
import io.partita.planner.binder.query.ViewQueryBinder;
import io.partita.planner.binder.view.ViewBinder;
import io.partita.planner.binder.view.following.FollowingViews;
import io.partita.planner.catalog.SqlCatalog;
import io.partita.planner.catalog.dependency.Dependencies;
import io.partita.planner.catalog.table.Column;
import io.partita.planner.catalog.table.NameCase;
import io.partita.planner.catalog.table.SchemaObject;
import io.partita.planner.catalog.table.View;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.session.Meaning;
import io.partita.planner.values.type.ColumnDescription;
import java.time.Instant;
import java.util.List;
import java.util.Set;

/**
 * Lets a view of SQL tables keep the columns of its creation.
 *
 * @param columns of the view that the statement defines
 */
record KeptColumns(Binding binding, List<ColumnDescription> columns) {
    /** Returns the text of a query with columns in the place of its stars. It stays as written if that would give other columns. */
    String listedIn(String text, Statement.CreateView create, String name) {
        View written = new View(
                name,
                NameCase.SENSITIVE,
                create.columns().stream().map(Identifier::text).toList(),
                text,
                List.of(),
                Instant.EPOCH);
        SqlCatalog catalog = catalogOf(written, create);
        String listed = FollowingViews.withoutStars(written, catalog);
        if (listed.equals(written.query())) {
            return text;
        }
        Binding apart = ViewDefinitionBinder.outsideStatements(binding.catalog());
        try {
            View view = written.rewritten(listed, List.of(), null);
            List<ColumnDescription> now = ViewQueryBinder.bind(
                            name,
                            ViewBinder.parse(view),
                            null,
                            ViewBinder.names(view),
                            apart.within(view, List.of()).on(catalogOf(view, create)))
                    .columns();
            return shapes(now).equals(shapes(columns)) ? listed : text;
        } catch (QueryException ambiguous) {
            CallLimit.current().check();
            return text;
        }
    }

    /** Only a temporary view sees the temporary tables. */
    private SqlCatalog catalogOf(View view, Statement.CreateView create) {
        return create.isTemporary()
                ? binding.catalog().qualified(Qualifiers.read(view.query(), Set.of()))
                : binding.catalog().stored();
    }

    private static List<String> shapes(List<ColumnDescription> columns) {
        return columns.stream()
                .map(column -> column.label() + " " + column.type())
                .toList();
    }

    /** Refuses to replace a view by one that does not begin with its columns. The dialect sql does so only if another view reads it. */
    void requireThoseOf(View replaced, Position position) {
        SqlCatalog catalog = binding.catalog();
        if (!binding.has(Meaning.EXACT_NAMES)
                && new Dependencies(catalog)
                        .readers(SchemaObject.view(replaced.name()))
                        .isEmpty()) {
            return;
        }
        List<Column> former;
        try {
            former = catalog.columns(replaced);
        } catch (QueryException unreadable) {
            CallLimit.current().check();
            return;
        }
        for (int place = 0; place < former.size(); place++) {
            Column column = former.get(place);
            if (place == columns.size()
                    || !isSame(column, columns.get(place))
                    || changesNumber(replaced, place, column)) {
                throw new QueryException(
                        QueryErrorCode.DEPENDENT_OBJECTS,
                        "the new query of the view \"" + replaced.name() + "\" has to keep the column " + column.name()
                                + " with its place and type; add columns only at the end, or drop the view first",
                        position);
            }
        }
    }

    /** The type of a computed number may be another one than in PostgreSQL, so only columns of tables count. */
    private boolean changesNumber(View replaced, int place, Column former) {
        ColumnDescription next = columns.get(place);
        if (!binding.has(Meaning.EXACT_NAMES)
                || next.attribute() == null
                || next.type() == former.type()
                || former.type().stored() != AttributeType.N) {
            return false;
        }
        List<ColumnDescription> bound = new ViewBinder(
                        ViewDefinitionBinder.outsideStatements(binding.catalog()), ViewQueryBinder::bind)
                .bind(replaced, Position.NONE, List.of())
                .columns();
        return place < bound.size()
                && bound.get(place).attribute() != null
                && bound.get(place).type() != next.type();
    }

    private static boolean isSame(Column former, ColumnDescription next) {
        AttributeType before = former.type().stored();
        AttributeType after = next.type().stored();
        return former.name().equals(next.label()) && (before == null || after == null || before == after);
    }
}
