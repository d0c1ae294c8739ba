package io.partita.planner.catalog.system;

import io.partita.engine.api.activity.ActivityRequest;
import io.partita.engine.api.document.StoredMap;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.system.StoredNames;
import io.partita.engine.api.system.SystemTable;
import io.partita.parser.syntax.Identifier;
import io.partita.planner.catalog.Sequence;
import io.partita.planner.catalog.SqlCatalog;
import io.partita.planner.catalog.table.Column;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.catalog.table.View;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.expression.Arguments;
import io.partita.planner.values.session.Execution;
import io.partita.planner.values.session.Meaning;
import io.partita.planner.values.session.TemporaryView;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The objects that one execution of a statement sees. Each kind is read once, at its first use, with the rights of the user.
 * Safe to share between threads.
 */
final class SchemaObjects {
    private final SqlCatalog catalog;
    private final Arguments arguments;
    private final Execution execution;
    private final ObjectNames names = new ObjectNames(this);
    private final Oids relationOids = new Oids("relation");
    private @Nullable Map<Long, PgRelation> relations;
    private @Nullable Map<Long, PgConstraint> constraints;
    private @Nullable List<PgType> types;
    private @Nullable List<String> databases;
    private @Nullable List<Sequence> sequences;
    private boolean mayList = true;
    private final Map<ActivityRequest.Step, List<StoredMap>> activity = new EnumMap<>(ActivityRequest.Step.class);

    private SchemaObjects(SqlCatalog catalog, Arguments arguments, Execution execution) {
        this.catalog = catalog;
        this.arguments = arguments;
        this.execution = execution;
    }

    static SchemaObjects of(SqlCatalog catalog, Arguments arguments) {
        Execution execution = arguments.execution();
        if (execution == null) {
            throw new QueryException(
                    QueryErrorCode.INVALID_VALUE, "the catalog cannot be read here; read it in a query");
        }
        return execution.catalogState(
                SchemaObjects.class, () -> new SchemaObjects(catalog.with(execution.options()), arguments, execution));
    }

    Arguments arguments() {
        return arguments;
    }

    Execution execution() {
        return execution;
    }

    SqlCatalog catalog() {
        return catalog;
    }

    /** The sessions, locks or statements of the registry. */
    synchronized Stream<StoredMap> activity(ActivityRequest.Step step) {
        return activity.computeIfAbsent(step, absent -> catalog.activity(ActivityRequest.of(step), execution)).stream();
    }

    ObjectNames names() {
        return names;
    }

    String user() {
        return execution.options().user();
    }

    boolean isOfPostgresql() {
        return execution.options().dialect().has(Meaning.POSTGRESQL_METADATA);
    }

    /** The name of the database in {@code information_schema}. */
    @Nullable
    String database() {
        return isOfPostgresql() ? catalog.databases().current() : null;
    }

    <T extends PgRelation> Stream<T> all(Class<T> kind) {
        return relations().values().stream().filter(kind::isInstance).map(kind::cast);
    }

    <T extends PgRelation> Optional<T> find(Class<T> kind, long oid) {
        return Optional.ofNullable(relations().get(oid))
                .filter(kind::isInstance)
                .map(kind::cast);
    }

    private synchronized Map<Long, PgRelation> relations() {
        if (relations == null) {
            List<PgRelation> all = new ArrayList<>(SystemCatalog.views());
            for (PgRelation relation : tablesAndViews(null, relationOids)) {
                all.add(relation);
                if (relation instanceof PgTable table) {
                    all.addAll(PgIndex.of(table, relationOids));
                }
            }
            sequences()
                    .forEach(sequence -> all.add(new PgRelation.OfSequence(
                            relationOids.next("", sequence.name()), nameOf(sequence), sequence)));
            relations = byOid(all, PgRelation::oid);
        }
        return relations;
    }

    /** A user who may not list tables still finds a table by its name. */
    synchronized void lookFor(Identifier name) {
        Map<Long, PgRelation> listed = relations();
        if (!mayList
                && allowed(() -> catalog.named(name)).orElse(null) instanceof SqlTable table
                && all(PgTable.class).noneMatch(known -> known.table().name().equals(table.name()))) {
            PgTable found = new PgTable(relationOids.next(table.name()), table);
            relations = new LinkedHashMap<>(listed);
            relations.put(found.oid(), found);
        }
    }

    /** The tables that the user may describe, and the views of such tables. Given a name, it describes no other table. */
    List<PgRelation> tablesAndViews(@Nullable AttributeValue only, Oids oids) {
        List<PgRelation> found = new ArrayList<>();
        tableNames(only)
                .forEach(name -> allowed(() -> catalog.table(name))
                        .ifPresent(table -> found.add(new PgTable(oids.next(name), table))));
        views(only)
                .filter(view -> view.tables().stream()
                        .allMatch(
                                table -> allowed(() -> catalog.hasTable(table)).isPresent()))
                .forEach(view -> found.add(new PgRelation.OfView(
                        oids.next(view.name()), view, catalog, temporaryViews().anyMatch(view.name()::equals))));
        return found;
    }

    /** Drivers read the catalog while they connect, so in their dialect a refused listing only warns. */
    synchronized Stream<String> tableNames(@Nullable AttributeValue only) {
        Optional<List<String>> listed =
                isOfPostgresql() ? allowed(catalog::tableNames) : Optional.of(catalog.tableNames());
        if (listed.isEmpty()) {
            mayList = false;
            execution.warn(new Execution.Warning(
                    SqlTable.UNREADABLE_SCHEMA,
                    "the catalog lists no tables, because this user may not list them; allow dynamodb:ListTables"));
        }
        return listed.orElse(List.of()).stream().filter(name -> isWanted(name, only));
    }

    Stream<View> views(@Nullable AttributeValue only) {
        return catalog.views().values().stream().filter(view -> isWanted(view.name(), only));
    }

    /** The query of a view or a materialized view. Its text reveals its tables, so the user has to see those. */
    Optional<String> queryOf(PgRelation relation) {
        Optional<View> view = relation instanceof PgTable own
                ? catalog.queryOf(own.table()).filter(catalog::shows)
                : Optional.ofNullable(relation instanceof PgRelation.OfView own ? own.view() : null);
        return view.map(View::writtenQuery);
    }

    private static boolean isWanted(String name, @Nullable AttributeValue only) {
        return !SystemTable.contains(name) && (only == null || only.equals(AttributeValue.of(StoredNames.shown(name))));
    }

    private Stream<String> temporaryViews() {
        return execution.options().temporaryViews().stream()
                .filter(view -> !view.isOfFile())
                .map(TemporaryView::name);
    }

    boolean hasTemporarySchema() {
        return !execution.options().temporarySchema().isEmpty()
                || temporaryViews().findAny().isPresent();
    }

    Stream<PgNamespace> namespaces() {
        return Stream.of(PgNamespace.values())
                .filter(schema -> schema != PgNamespace.PG_TEMP_1 || hasTemporarySchema());
    }

    synchronized Stream<String> databases() {
        try {
            databases = databases == null ? catalog.databases().names() : databases;
        } catch (StoreException failure) {
            throw QueryException.of(failure);
        }
        return databases.stream();
    }

    synchronized Stream<Sequence> sequences() {
        if (sequences == null) {
            sequences = allowed(() -> catalog.sequences().all()).orElse(List.of());
        }
        return sequences.stream();
    }

    /** The name that the catalog shows for a sequence. */
    String nameOf(Sequence sequence) {
        return execution.options().has(Meaning.EXACT_NAMES) ? sequence.shown() : sequence.name();
    }

    /** The columns of relations, with the sampled attributes that the dialect can name. */
    Stream<PgAttribute> attributes(List<PgRelation> wanted) {
        List<SqlTable> open = wanted.stream()
                .flatMap(relation -> relation instanceof PgTable own ? Stream.of(own.table()) : Stream.empty())
                .filter(table -> !isOfPostgresql() || !table.isSqlTable())
                .toList();
        Stream<SqlTable> described;
        if (!isOfPostgresql()) {
            described = open.stream()
                    .flatMap(table -> allowed(() -> catalog.samples().describe(table)).stream());
        } else if (wanted.size() > 1) {
            described = catalog.samples().listSparingly(open).stream();
        } else {
            described = open.stream().map(table -> catalog.samples().describeSparingly(table));
        }
        Map<String, List<Column>> sampled = described.collect(Collectors.toMap(SqlTable::name, SqlTable::columns));
        return wanted.stream()
                .flatMap(relation -> PgAttribute.of(
                        relation,
                        relation instanceof PgTable own
                                ? sampled.getOrDefault(own.table().name(), relation.columns())
                                : relation.columns()));
    }

    synchronized Map<Long, PgConstraint> constraints() {
        if (constraints == null) {
            constraints = byOid(PgConstraint.all(this), PgConstraint::oid);
        }
        return constraints;
    }

    synchronized List<PgType> types() {
        if (types == null) {
            types = PgType.all(catalog.types().all().values());
        }
        return types;
    }

    Optional<PgType> type(long oid) {
        return types().stream().filter(type -> type.oid() == oid).findFirst();
    }

    private static <T> Map<Long, T> byOid(List<T> objects, Function<T, Long> oid) {
        Map<Long, T> map = new LinkedHashMap<>();
        objects.forEach(object -> map.put(oid.apply(object), object));
        return map;
    }

    /** Empty if the user may not read it, or if its table is gone. */
    private <T> Optional<T> allowed(Supplier<T> read) {
        execution.checkRunning();
        try {
            return Optional.of(read.get());
        } catch (QueryException failure) {
            if (failure.code() == QueryErrorCode.UNKNOWN_TABLE || failure.isDenial()) {
                return Optional.empty();
            }
            throw failure;
        }
    }
}
