package io.partita.planner.catalog.older;

import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.LoadingCache;
import io.partita.parser.StatementParser;
import io.partita.parser.SyntaxException;
import io.partita.parser.script.NestedComments;
import io.partita.parser.script.ScriptReader;
import io.partita.parser.script.TextEdits;
import io.partita.parser.syntax.Expression;
import io.partita.parser.syntax.Identifier;
import io.partita.parser.syntax.Position;
import io.partita.parser.syntax.Query;
import io.partita.parser.syntax.Relation;
import io.partita.parser.syntax.TypeName;
import io.partita.planner.values.type.ColumnDescription;
import java.lang.reflect.RecordComponent;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Rewrites a view of the dialect {@code sql} that was stored without a mark, so that it keeps its rows. Three forms had the meaning of SQL in
 * such a view, and have PartiQL's today:
 *
 * <ul>
 *   <li>A subquery {@code (SELECT VALUE e …)} becomes {@code (SELECT e …)}.
 *   <li>{@code FROM t, t.a AS x} becomes {@code FROM t, UNNEST(t.a) AS x}.
 *   <li>{@code x.*} of such a variable becomes {@code x}.
 * </ul>
 *
 * <p>Its comments did not nest either.
 */
final class UnmarkedViews {
    private static final String CREATE = "CREATE VIEW v AS ";
    private static final int CACHED_CHARACTERS = 4 << 20;

    /** A catalog decodes all its views each time that it reads them. */
    private static final LoadingCache<String, String> REWRITTEN = Caffeine.newBuilder()
            .executor(Runnable::run)
            .maximumWeight(CACHED_CHARACTERS)
            .weigher((String text, String rewritten) -> text.length())
            .build(UnmarkedViews::rewrite);

    private final TextEdits edits;

    private UnmarkedViews(String statement) {
        this.edits = new TextEdits(statement);
    }

    /** A text that is no query stays as it is, and fails when a statement reads its view. */
    static String rewritten(String text) {
        return REWRITTEN.get(text);
    }

    private static String rewrite(String text) {
        String statement = CREATE + NestedComments.withoutInnerOpenings(text);
        UnmarkedViews view = new UnmarkedViews(statement);
        try {
            view.visit(StatementParser.parse(statement), null);
        } catch (SyntaxException malformed) {
            return text;
        }
        return view.edits.apply().substring(CREATE.length());
    }

    /** Edits the parts of a piece of the syntax tree, and then the piece. */
    private void visit(@Nullable Object piece, @Nullable Object owner) {
        if (piece instanceof Optional<?> optional) {
            visit(optional.orElse(null), owner);
        } else if (piece instanceof Collection<?> all) {
            all.forEach(each -> visit(each, owner));
        } else if (piece instanceof Record whole && !(piece instanceof Position)) {
            Stream.of(whole.getClass().getRecordComponents()).forEach(part -> visit(valueOf(part, whole), whole));
            edit(whole, owner);
        }
    }

    private static @Nullable Object valueOf(RecordComponent part, Record whole) {
        try {
            return part.getAccessor().invoke(whole);
        } catch (ReflectiveOperationException hidden) {
            throw new LinkageError("a syntax tree has only public records", hidden);
        }
    }

    private void edit(Record piece, @Nullable Object owner) {
        if (piece instanceof Expression.ScalarSubquery subquery && !takesCollections(owner)) {
            removeValue(subquery.query().body());
        } else if (piece instanceof Relation.Derived derived) {
            removeValue(derived.query().body());
        } else if (piece instanceof Relation.Unnested unnested && isBarePath(unnested)) {
            Position path = unnested.source().position();
            edits.replace(path.offset(), path.offset(), "UNNEST(");
            edits.append(path, ")");
        } else if (piece instanceof Query.Select select) {
            List<Relation.Unnested> variables =
                    select.from().stream().flatMap(UnmarkedViews::variables).toList();
            select.items().forEach(item -> edit(item, variables));
        }
    }

    /** COLL_SUM and its like have always taken a subquery with SELECT VALUE for a collection. */
    private static boolean takesCollections(@Nullable Object owner) {
        return owner instanceof Expression.FunctionCall call
                && call.name().text().toUpperCase(Locale.ROOT).startsWith("COLL_");
    }

    private void removeValue(Query.QueryBody body) {
        if (body instanceof Query.SetOperation operation) {
            removeValue(operation.left());
        } else if (body instanceof Query.Nested nested) {
            removeValue(nested.query().body());
        } else if (body instanceof Query.Select select && select.value().isPresent()) {
            int begin = select.position().offset();
            ScriptReader.tokens(edits.original()
                            .substring(begin, select.value().get().position().offset()))
                    .filter(token -> token.text().equalsIgnoreCase("VALUE"))
                    .reduce((earlier, last) -> last)
                    .ifPresent(word -> edits.replace(
                            begin + word.offset(),
                            begin + word.offset() + word.text().length(),
                            ""));
        }
    }

    private static boolean isBarePath(Relation.Unnested unnested) {
        return unnested.ranging() == Relation.Ranging.BARE
                && unnested.source() instanceof Expression.PathExpression path
                && !path.steps().isEmpty();
    }

    private static Stream<Relation.Unnested> variables(Relation from) {
        if (from instanceof Relation.Join join) {
            return Stream.concat(variables(join.left()), variables(join.right()));
        }
        return from instanceof Relation.Unnested unnested
                        && (unnested.ranging() == Relation.Ranging.UNNEST || isBarePath(unnested))
                ? Stream.of(unnested)
                : Stream.empty();
    }

    /** An item without an alias is called by its text, so it gets an alias if that text changes. */
    private void edit(Query.SelectItem item, List<Relation.Unnested> variables) {
        if (item instanceof Query.Output output && output.alias().isEmpty() && edits.touch(output.position())) {
            String label =
                    ColumnDescription.labelOf(edits.original(output.expression().position()));
            edits.append(output.position(), " AS " + TypeName.quoted(label));
        } else if (item instanceof Query.AllColumns star && star.qualifier().isPresent()) {
            variables.stream()
                    .filter(variable ->
                            isCalled(nameOf(variable), star.qualifier().get()))
                    .findFirst()
                    .ifPresent(variable -> edits.replace(star.position(), columnsOf(variable)));
        }
    }

    private static boolean isCalled(Identifier name, Identifier written) {
        return written.quoted()
                ? written.text().equals(name.text())
                : written.text().equalsIgnoreCase(name.text());
    }

    /** A variable without an alias is called by the last name of its path. */
    private static Identifier nameOf(Relation.Unnested variable) {
        return variable.alias().orElseGet(() -> ((Expression.PathExpression) variable.source()).lastName());
    }

    /** The star stood for the element, and for its place if AT names that. */
    private static String columnsOf(Relation.Unnested variable) {
        String name = TypeName.quoted(nameOf(variable).text());
        return name
                + variable.at()
                        .map(place -> ", " + name + "." + TypeName.quoted(place.text()))
                        .orElse("");
    }
}
