package io.partita.planner.optimizer.compile;

import io.partita.parser.StatementParser;
import io.partita.parser.syntax.DeclaredParameter;
import io.partita.planner.binder.context.Literals;
import io.partita.planner.catalog.SqlCatalog;
import io.partita.planner.plans.Plan;
import io.partita.planner.plans.RowTree;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.session.SessionOptions;
import io.partita.planner.values.type.SqlType;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Statement text to plan: parser, binder, relational tree, access path, with a cache by text and by shape. Safe to share
 * between threads.
 */
public final class StatementCompiler {
    /** Ends the text of a query on whose answer its caller may write, as a block does. It is planned like the reads of a write. */
    public static final String PART_OF_WRITE = "\n/* part of a write */";

    private final SqlCatalog catalog;
    private final PlanCache cache = new PlanCache();
    private final SharedPlans shared;

    public StatementCompiler(SqlCatalog catalog) {
        this.catalog = catalog;
        this.shared = new SharedPlans(catalog);
    }

    public SharedPlans shared() {
        return shared;
    }

    /**
     * Compiles a statement.
     *
     * @throws io.partita.planner.values.error.QueryException if it is not a statement, or cannot be planned
     */
    public CompiledStatement compile(String text, SessionOptions options) {
        // Read before the tables are: a plan that is made while one changes counts as made before.
        long version = catalog.version();
        CompiledStatement cached = cache.find(text, options, version);
        if (cached != null) {
            return cached;
        }
        StatementShape shape = shape(text);
        if (shape != null) {
            CompiledStatement sibling = cache.find(shape, options, version);
            if (sibling != null) {
                cache.putIfRepeated(text, options, version, sibling);
                return sibling;
            }
        }
        CompiledStatement ofOther = shared.find(text, options);
        if (ofOther == null) {
            return shared.compile(text, options, watched -> compile(text, shape, watched, options, version));
        }
        cache.put(text, options, version, ofOther);
        return ofOther;
    }

    /**
     * Compiles a statement of which more is known than its text.
     *
     * @param times the parameters, by index from 0, that are dates or timestamps
     * @param maxRows how many rows of a query the caller takes at most, or 0 for all
     */
    public CompiledStatement compile(
            String text,
            List<DeclaredParameter> declared,
            Map<Integer, SqlType> times,
            long maxRows,
            SessionOptions options) {
        CompiledStatement forAll = times.isEmpty() && declared.isEmpty()
                ? compile(text, options)
                : compileExactly(text, declared, times, null, options);
        return maxRows > 0 && sortsAll(forAll.plan())
                ? compileExactly(text, declared, times, maxRows, options)
                : forAll;
    }

    /** The refusal of a literal with its position, if the binder finds it too. A statement that shares a plan has never been bound itself. */
    public QueryException placed(QueryException refusal, String text, SessionOptions options) {
        if (refusal.code() != QueryErrorCode.INVALID_LABEL && refusal.code() != QueryErrorCode.INVALID_TEXT) {
            return refusal;
        }
        try {
            new Compilation(text, List.of(), catalog, options).compile();
            return refusal;
        } catch (QueryException ofBinder) {
            return ofBinder.code() == refusal.code() ? ofBinder : refusal;
        }
    }

    private static boolean sortsAll(Plan plan) {
        if (plan instanceof Plan.Explaining explaining) {
            return sortsAll(explaining.plan());
        }
        return plan instanceof Plan.Locking locking
                ? sortsAll(locking.query())
                : plan instanceof Plan.Reading query && RowTree.sortsAll(query.root());
    }

    /** The plan serves no other literals. */
    private CompiledStatement compileExactly(
            String text,
            List<DeclaredParameter> declared,
            Map<Integer, SqlType> times,
            @Nullable Long taken,
            SessionOptions options) {
        // No statement begins with the text of a map.
        String key = times + " " + taken + " " + declared + " " + text;
        long version = catalog.version();
        CompiledStatement compiled = cache.find(key, options, version);
        if (compiled == null) {
            compiled = Objects.requireNonNullElseGet(
                    shared.find(key, options),
                    () -> shared.compile(
                            key,
                            options,
                            watched -> new Compilation(text, declared, watched, options)
                                    .compile(Literals.FIXED, times, taken)));
            cache.put(key, options, version, compiled);
        }
        return compiled;
    }

    private CompiledStatement compile(
            String text, @Nullable StatementShape shape, SqlCatalog watched, SessionOptions options, long version) {
        Compilation compilation = new Compilation(text, List.of(), watched, options);
        if (shape != null && compilation.sharesPlans()) {
            LiftedLiterals literals = new LiftedLiterals(shape);
            CompiledStatement lifted = compilation.compile(literals);
            // A scan of the text that counts other parameters than the parser has misread it.
            if (lifted.parameters().size() == shape.parameters()) {
                return cache.put(shape, options, version, lifted, literals);
            }
        }
        CompiledStatement compiled = compilation.compile();
        cache.put(text, options, version, compiled);
        return compiled;
    }

    /** The shape of a text that has literals to lift. */
    private static @Nullable StatementShape shape(String text) {
        if (text.length() > StatementParser.MAX_LENGTH) {
            return null;
        }
        StatementShape shape = ShapeScanner.scan(text);
        return shape == null || shape.literals().isEmpty() ? null : shape;
    }
}
