package io.partita.planner.statements;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.request.RequestToken;
import io.partita.planner.catalog.testing.Bench;
import io.partita.planner.values.session.Execution;
import io.partita.planner.values.session.Isolation;
import io.partita.planner.values.session.SessionOptions;
import io.partita.planner.values.session.Workers;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.Test;

/** A transaction with one definition makes the same requests, however many other tables there are. */
class DefinitionRequestsTest {
    private static final SessionOptions OPTIONS = SessionOptions.DEFAULT.withDialect(SessionOptions.Dialect.POSTGRESQL);

    /** These ask nobody. */
    private static final Set<String> LOCAL =
            Set.of("capabilities", "catalogWatch", "knownDefinition", "equals", "hashCode");

    private static final List<String> DEFINITIONS = """
            CREATE TYPE mood AS ENUM ('sad')
            CREATE TABLE one (id SERIAL PRIMARY KEY, a INT UNIQUE CHECK (a > 0), m mood)
            CREATE TABLE two (id INT PRIMARY KEY, one INT REFERENCES one)
            ALTER TABLE one ADD b INT
            CREATE INDEX ON one (b)
            ALTER INDEX one_b_idx RENAME TO by_b
            DROP INDEX by_b
            DROP INDEX IF EXISTS by_b
            CREATE VIEW shown AS SELECT * FROM one
            ALTER TABLE one RENAME b TO c
            ALTER TYPE mood ADD VALUE 'glad'
            CREATE SEQUENCE counter OWNED BY one.c
            ALTER SEQUENCE counter RENAME TO tickets
            DROP SEQUENCE tickets
            ALTER TABLE one RENAME TO three
            DROP TABLE three CASCADE
            DROP TYPE mood
            """.lines().toList();

    @Test
    void besideTenTablesAndBesideAThousand() {
        Map<String, Map<String, Integer>> few = requestsBeside(10);
        assertThat(few.values()).allSatisfy(requests -> assertThat(requests).isNotEmpty());
        assertThat(requestsBeside(1_000)).isEqualTo(few);
    }

    private static Map<String, Map<String, Integer>> requestsBeside(int tables) {
        Map<String, Integer> counts = new ConcurrentSkipListMap<>();
        ExecutorService threads = Executors.newCachedThreadPool();
        try (ItemStore store = Bench.memory()) {
            QueryEngine engine =
                    new QueryEngine(counting(store, counts), () -> Instant.EPOCH, new Workers(threads, 1, pause -> {}));
            for (int table = 0; table < tables; table++) {
                engine.prepare("CREATE TABLE other" + table + " (id INT PRIMARY KEY)", OPTIONS)
                        .execute(List.of(), Execution.of(OPTIONS));
            }
            Map<String, Map<String, Integer>> requests = new LinkedHashMap<>();
            for (String definition : DEFINITIONS) {
                counts.clear();
                Draft draft = new Draft(engine, engine.begin(Isolation.READ_COMMITTED));
                draft.execute(engine.prepare(definition, OPTIONS), List.of(), Execution.of(OPTIONS));
                draft.commit(RequestToken.unique(UUID.randomUUID()), OPTIONS);
                requests.put(definition, Map.copyOf(counts));
            }
            return requests;
        } finally {
            threads.shutdown();
        }
    }

    private static ItemStore counting(ItemStore store, Map<String, Integer> counts) {
        return (ItemStore) Proxy.newProxyInstance(
                ItemStore.class.getClassLoader(), new Class<?>[] {ItemStore.class}, (proxy, method, arguments) -> {
                    if (!LOCAL.contains(method.getName())) {
                        counts.merge(method.getName(), 1, Integer::sum);
                    }
                    try {
                        return method.invoke(store, arguments);
                    } catch (InvocationTargetException failure) {
                        throw failure.getCause();
                    }
                });
    }
}
