package io.partita.planner.optimizer.algebra.rule;

import io.partita.planner.values.limit.PlanningWork;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.calcite.plan.RelOptPredicateList;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.metadata.BuiltInMetadata;
import org.apache.calcite.rel.metadata.ChainedRelMetadataProvider;
import org.apache.calcite.rel.metadata.DefaultRelMetadataProvider;
import org.apache.calcite.rel.metadata.MetadataDef;
import org.apache.calcite.rel.metadata.MetadataHandler;
import org.apache.calcite.rel.metadata.MetadataHandlerProvider;
import org.apache.calcite.rel.metadata.ProxyingMetadataHandlerProvider;
import org.apache.calcite.rel.metadata.ReflectiveRelMetadataProvider;
import org.apache.calcite.rel.metadata.RelMetadataProvider;
import org.apache.calcite.rel.metadata.RelMetadataQuery;

/** What rules may ask about relations: everything that Calcite knows but which predicates hold. */
final class PlannerMetadata {
    private static final RelMetadataProvider PROVIDER = ChainedRelMetadataProvider.of(List.of(
            ReflectiveRelMetadataProvider.reflectiveSource(
                    new NoPredicates(), BuiltInMetadata.Predicates.Handler.class),
            DefaultRelMetadataProvider.INSTANCE));

    private static final MetadataHandlerProvider HANDLERS = new SharedHandlers();

    private PlannerMetadata() {}

    static RelMetadataQuery query() {
        return new RelMetadataQuery(HANDLERS);
    }

    /** Calcite makes a new query after each rewrite. Its handlers have no state, so their proxies are made only once. */
    private static final class SharedHandlers implements MetadataHandlerProvider {
        private final MetadataHandlerProvider proxies = new ProxyingMetadataHandlerProvider(PROVIDER);
        private final Map<Class<?>, MetadataHandler<?>> made = new ConcurrentHashMap<>();

        @Override
        public <H extends MetadataHandler<?>> H handler(Class<H> type) {
            return type.cast(made.computeIfAbsent(type, unused -> proxies.handler(type)));
        }
    }

    /**
     * No predicates: nothing here simplifies by them, and to infer them takes time that doubles with every outer join
     * on top of another.
     */
    public static final class NoPredicates implements BuiltInMetadata.Predicates.Handler {
        @Override
        public RelOptPredicateList getPredicates(RelNode relation, RelMetadataQuery query) {
            // Calcite asks this at each step of its search for unique columns, which can take seconds.
            PlanningWork.checkRunning();
            return RelOptPredicateList.EMPTY;
        }

        @Override
        public MetadataDef<BuiltInMetadata.Predicates> getDef() {
            return BuiltInMetadata.Predicates.DEF;
        }
    }
}
