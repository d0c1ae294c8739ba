package io.partita.planner.binder.view;

import io.partita.parser.StatementParser;
import io.partita.parser.SyntaxException;
import io.partita.parser.syntax.Hint;
import io.partita.parser.syntax.Identifier;
import io.partita.parser.syntax.Position;
import io.partita.parser.syntax.Query;
import io.partita.parser.syntax.Relation.TableReference;
import io.partita.parser.syntax.Statement;
import io.partita.planner.binder.context.Binding;
import io.partita.planner.binder.context.ViewReads;
import io.partita.planner.binder.table.SegmentHint;
import io.partita.planner.catalog.constraint.TableIntent;
import io.partita.planner.catalog.table.Named;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.catalog.table.View;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.session.Meaning;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Views: what a name in FROM stands for, and the definition behind it. */
public final class ViewBinder {
    private final Binding binding;
    private final Queries queries;

    /** Binds the query of a view, which may name further views. */
    public interface Queries {
        BoundView bind(String view, Query query, @Nullable WrittenRules rules, List<Identifier> names, Binding inner);
    }

    public ViewBinder(Binding binding, Queries queries) {
        this.queries = queries;
        this.binding = binding;
    }

    /**
     * The table or view that a reference means.
     *
     * @throws QueryException UNKNOWN_TABLE, AMBIGUOUS_NAME, WRONG_OBJECT for an index of a view, or INVALID_DEFINITION
     *     where a view would read itself
     */
    public Named find(TableReference reference) {
        Identifier name = reference.table();
        if (binding.views().names().contains(name.text())) {
            binding.views().with(name.text());
        }
        Named named = binding.named(name);
        if (named instanceof View view && reference.index().isPresent()) {
            throw view.isNoTable(reference.position());
        } else if (named instanceof SqlTable table) {
            binding.views().tables().add(table.name());
        }
        return named;
    }

    /**
     * Binds the definition of a view.
     *
     * @param position where the view is named
     * @param hints of the SELECT that names it
     * @throws QueryException if it cannot be read any more
     */
    public BoundView bind(View view, Position position, List<Hint> hints) {
        return bind(view, position, hints, false);
    }

    /** The same for a view that a query names. */
    public BoundView bind(View view, TableReference reference, List<Hint> hints) {
        ViewReads reads = binding.views().reads();
        BoundView bound = bind(view, reference.position(), hints, reads.isOfAbsence(reference));
        return bound instanceof BoundView.OfItems items ? items.exposing(reads.exposed(reference)) : bound;
    }

    private BoundView bind(View view, Position position, List<Hint> hints, boolean isOfAbsence) {
        SegmentHint.refuse(hints);
        if (view.successor() != null
                && binding.catalog().exactly(view.successor().after().table()) instanceof SqlTable table) {
            // An interrupted change may have given the table a name that the present text does not have.
            binding.catalog()
                    .settled(
                            table,
                            table.name().equals(view.successor().before().table())
                                    ? TableIntent.READ
                                    : TableIntent.DEFINE,
                            binding.options());
        }
        BoundView bound;
        try {
            bound = bindText(view, position, hints, isOfAbsence);
        } catch (QueryException refused) {
            return bind(replacement(view).orElseThrow(() -> refused), position, hints, isOfAbsence);
        }
        return replacement(view)
                .map(now -> bind(now, position, hints, isOfAbsence))
                .orElse(bound);
    }

    /** The binder may have waited for a change of a table, or learnt of one, which the view has followed. */
    private Optional<View> replacement(View view) {
        return binding.catalog().within(view).named(new Identifier(view.name(), true, Position.NONE))
                                instanceof View now
                        && !now.equals(view)
                ? Optional.of(now)
                : Optional.empty();
    }

    private BoundView bindText(View view, Position position, List<Hint> hints, boolean isOfAbsence) {
        try {
            if (view.fault() != null) {
                throw new QueryException(
                        QueryErrorCode.UNKNOWN_COLUMN, view.fault() + "; replace it with CREATE OR REPLACE VIEW");
            }
            Binding inner = binding.within(view, hints);
            WrittenRules rules = WrittenRules.of(view);
            Query query = parse(view, rules);
            ViewReads reads = binding.views().reads();
            if (!isOfAbsence) {
                reads.allowFewerRows(query);
            }
            BoundView bound = binding.names()
                    .inView(inner.options(), () -> queries.bind(view.name(), query, rules, names(view), inner));
            return bound instanceof BoundView.OfItems items ? items.asRead(isOfAbsence) : bound;
        } catch (QueryException refused) {
            boolean isOfViews = refused.code() == QueryErrorCode.INVALID_DEFINITION;
            String message = String.valueOf(refused.getMessage());
            throw new QueryException(
                    refused.code(),
                    isOfViews ? message : "view \"" + view.name() + "\" cannot be read: " + message,
                    isOfViews && !binding.views().isEmpty() ? Position.NONE : position);
        }
    }

    /**
     * The query of a view.
     *
     * @throws QueryException SYNTAX
     */
    public static Query parse(View view) {
        return parse(view, WrittenRules.of(view));
    }

    private static Query parse(View view, @Nullable WrittenRules rules) {
        String text = view.withoutOption();
        if (parse(
                        rules == null
                                ? text
                                : text.substring(0, text.length() - rules.rest().length()),
                        view)
                instanceof Statement.QueryStatement query) {
            return query.query();
        }
        throw new QueryException(QueryErrorCode.SYNTAX, "its definition is no query");
    }

    /** Parses a text in the dialect of a view. */
    static Statement parse(String text, View view) {
        try {
            return view.dialect().has(Meaning.POSTGRESQL_NAMES)
                    ? StatementParser.parsePostgresql(text)
                    : StatementParser.parse(text);
        } catch (SyntaxException malformed) {
            throw QueryException.of(QueryErrorCode.SYNTAX, malformed.getMessage(), malformed);
        }
    }

    /** The names that a view lists for its columns; empty if it has those of its query. */
    public static List<Identifier> names(View view) {
        return view.columns().stream()
                .map(name -> new Identifier(name, true, Position.NONE))
                .toList();
    }
}
