package io.partita.planner.optimizer.compile;

import com.github.benmanes.caffeine.cache.Cache;
import io.partita.engine.api.Capabilities;
import io.partita.engine.api.scope.Databases;
import io.partita.planner.catalog.CatalogWitness;
import io.partita.planner.catalog.SqlCatalog;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.plans.Plan;
import io.partita.planner.values.session.SessionOptions;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The plans that the embedded databases of this process have made for each other. A test suite sends the same statements to many databases with one
 * schema. A database takes a plan only if its catalog gives all the answers on which that plan rests. Safe to share between threads.
 */
public final class SharedPlans {
    /** Longer statements are mostly data. */
    private static final int LONGEST = 10_000;

    private static final Cache<PlanCache.TextKey, Entry> BY_TEXT = PlanCache.bounded();

    private final SqlCatalog catalog;
    private final LongAdder taken = new LongAdder();

    private record Entry(Capabilities store, CatalogWitness.Answers answers, PlanPattern pattern) {}

    SharedPlans(SqlCatalog catalog) {
        this.catalog = catalog;
    }

    /** How many plans this database has taken from others. */
    public long taken() {
        return taken.sum();
    }

    /** @param key a text with all else that is known of its statement */
    @Nullable
    CompiledStatement find(String key, SessionOptions options) {
        Entry entry = BY_TEXT.getIfPresent(PlanCache.TextKey.of(key, options));
        Map<String, SqlTable> tables =
                entry != null && entry.store().equals(catalog.capabilities()) && mayShare(key, options)
                        ? entry.answers().tablesIn(catalog)
                        : null;
        if (tables == null) {
            return null;
        }
        taken.increment();
        return entry.pattern().make(new PlanPattern.Target(catalog, options, tables));
    }

    /** Compiles a statement with the catalog that it hands on, and offers the plan to the other databases. */
    CompiledStatement compile(String key, SessionOptions options, Function<SqlCatalog, CompiledStatement> compiling) {
        if (!mayShare(key, options)) {
            return compiling.apply(catalog);
        }
        CatalogWitness witness = new CatalogWitness(catalog);
        try {
            CompiledStatement compiled = compiling.apply(witness.catalog());
            CatalogWitness.Answers answers = isOfRows(compiled.plan()) ? witness.answers() : null;
            PlanPattern pattern = answers == null ? null : PlanPattern.of(compiled, witness);
            if (pattern != null) {
                BY_TEXT.put(PlanCache.TextKey.of(key, options), new Entry(catalog.capabilities(), answers, pattern));
            }
            return compiled;
        } finally {
            witness.stop();
        }
    }

    private static boolean isOfRows(Plan plan) {
        return plan instanceof Plan.Reading || plan instanceof Plan.Writing || plan instanceof Plan.Locking;
    }

    /** The name of a database before that of a table is right in one database only. */
    private boolean mayShare(String text, SessionOptions options) {
        return text.length() <= LONGEST
                && options.dialect().isSql()
                && options.temporaryViews().isEmpty()
                && options.temporarySchema().isEmpty()
                && catalog.capabilities().isEmbedded()
                && Stream.concat(Stream.of(catalog.nameInTexts()), Databases.DEFAULT_NAMES.stream())
                        .map(name -> name.toLowerCase(Locale.ROOT))
                        .noneMatch(text.toLowerCase(Locale.ROOT)::contains);
    }
}
