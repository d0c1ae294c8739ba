package io.partita.planner.catalog.names;

import io.partita.engine.api.expression.Path;
import io.partita.engine.api.system.StoredNames;
import io.partita.parser.syntax.Arrows;
import io.partita.parser.syntax.Expression.NameStep;
import io.partita.parser.syntax.Expression.PathExpression;
import io.partita.parser.syntax.Expression.PathStep;
import io.partita.parser.syntax.Identifier;
import io.partita.parser.syntax.Position;
import io.partita.planner.catalog.names.UnsampledName.Use;
import io.partita.planner.catalog.sample.MemberNames;
import io.partita.planner.catalog.sample.TableSamples;
import io.partita.planner.catalog.table.Column;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.catalog.table.TableTraits;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.row.Hidden;
import io.partita.planner.values.session.Execution.Warning;
import io.partita.planner.values.session.Meaning;
import io.partita.planner.values.session.SessionOptions;
import io.partita.planner.values.type.ColumnDescription;
import io.partita.planner.values.type.SqlType;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The attributes that one statement names. A statement that spells only declared columns exactly needs no sample. For
 * one thread.
 */
public final class StatementNames {
    /** Bounds the search for similar names, and the number of warnings. Names that are read come first. */
    private static final int MOST_REPORTED = 100;

    private final TableSamples samples;
    private boolean closesSqlTables;
    private boolean followsTables;
    private boolean hasSqlTable;
    private boolean hasDocumentTable;
    private boolean groupsUndeclared;
    private int deliberateDepth;
    private final boolean jsonHasArrows;
    private final MemberSlips members;
    private final Map<SampleKey, SqlTable> sampled = new HashMap<>();
    private final Map<String, SqlTable> followed = new HashMap<>();
    private final Map<String, SqlTable> incomplete = new LinkedHashMap<>();
    private final Map<String, SqlTable> undeclared = new LinkedHashMap<>();
    private final Map<MentionKey, Mention> unsampled = new LinkedHashMap<>();
    private final Set<String> usedInViews = new HashSet<>();
    private final Set<String> qualifiers = new HashSet<>();
    private final Set<String> assigned = new HashSet<>();
    private final Set<String> removed = new HashSet<>();
    private final Set<String> writtenTables = new HashSet<>();
    private final Set<String> tableNames = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
    private final Set<UnsampledName> strayDots = new LinkedHashSet<>();
    private final List<ComputedMember> computed = new ArrayList<>();
    private BiConsumer<SqlTable, String> listener = (table, attribute) -> {};
    private BiPredicate<PathExpression, SqlType> meansUnseenRow = (path, column) -> false;

    private record SampleKey(String table, boolean isWide) {}

    private record MentionKey(List<String> tables, String attribute) {}

    private record Mention(List<SqlTable> tables, Identifier name, Use use, boolean isDeliberate) {}

    public StatementNames(TableSamples samples, SessionOptions options) {
        this.closesSqlTables = options.hasOnSqlTables(Meaning.DECLARED_NAMES);
        this.followsTables = !options.has(Meaning.DECLARED_NAMES);
        this.jsonHasArrows = options.has(Meaning.JSON_VALUES);
        this.members = new MemberSlips(samples, options);
        this.samples = samples;
    }

    /**
     * The declared column that a name means.
     *
     * @throws QueryException AMBIGUOUS_NAME if several match without case and none with it
     */
    public static Optional<Column> declared(SqlTable table, Identifier name) {
        Optional<Column> exact = table.column(name.text());
        if (exact.isPresent() || name.quoted()) {
            return exact;
        }
        List<Column> matches = table.columns().stream()
                .filter(column -> column.name().equalsIgnoreCase(name.text()))
                .toList();
        if (matches.size() > 1) {
            throw new QueryException(
                    QueryErrorCode.AMBIGUOUS_NAME,
                    name.text() + " can mean "
                            + matches.stream().map(Column::name).collect(Collectors.joining(" or "))
                            + "; write the one that is meant in double quotes",
                    name.position());
        }
        return matches.stream().findFirst();
    }

    /** The declared column or sampled attribute that a name means. An exact match wins, and then a declared column. */
    public Optional<Column> find(SqlTable table, Identifier name) {
        return table.column(name.text())
                .or(() -> sampled(table, false).column(name.text()))
                .or(() -> declared(table, name))
                .or(() -> declared(sampled(table, true), name));
    }

    /** The type that metadata shows for an attribute; ANY if it shows none. */
    public SqlType type(SqlTable table, String attribute) {
        return find(table, new Identifier(attribute, true, Position.NONE))
                .map(Column::type)
                .orElse(SqlType.ANY);
    }

    /** Whether items of a document table may have names that the sample lacks. The plan then depends on that sample. */
    public boolean mayHaveUnsampled(SqlTable table) {
        if (table.isSqlTable() || table.isClosed()) {
            return false;
        }
        SqlTable unused = expand(table);
        return !samples.isWhole(table);
    }

    /** Whether the statement assigns an undeclared attribute of a table, as far as it is bound. */
    public boolean isAssigned(SqlTable table, String attribute) {
        return writtenTables.contains(table.name()) && assigned.contains(attribute);
    }

    /** The table with all columns that {@code *} stands for. */
    public SqlTable expand(SqlTable table) {
        incomplete.put(table.name(), table);
        return sampled(table, true);
    }

    private SqlTable sampled(SqlTable table, boolean isWide) {
        return sampled.computeIfAbsent(new SampleKey(table.name(), isWide), key -> samples.recent(table, isWide));
    }

    /** As {@link #use(List, Identifier, Use)}, for one table. */
    public String use(SqlTable table, Identifier name, Use use) {
        return use(List.of(table), name, use);
    }

    /** Whether a dot follows the first name of a path. */
    public static boolean isDotted(PathExpression path) {
        return !path.steps().isEmpty()
                && path.steps().get(0) instanceof NameStep first
                && !first.isSubscript()
                && !path.beginsWithArrow();
    }

    /** The same for the first name of a path. Before a dot, it may have been meant as a table. */
    public String use(List<SqlTable> tables, PathExpression path, Use use) {
        if (isDotted(path)) {
            qualifiers.add(path.root().text());
        }
        return use(tables, path.root(), use);
    }

    /**
     * Records a use of a name that items of any of the tables may have, and returns the attribute that it means.
     *
     * @throws QueryException UNKNOWN_COLUMN if the columns of the tables are closed and do not include it
     */
    public String use(List<SqlTable> tables, Identifier name, Use use) {
        if (Hidden.isName(name.text())) {
            if (use == Use.ASSIGNED || use == Use.REMOVED) {
                throw new QueryException(
                        QueryErrorCode.INVALID_STATEMENT,
                        "names that begin with " + Hidden.PREFIX + " belong to the driver; choose another name",
                        name.position());
            }
            return name.text();
        }
        Optional<Column> known =
                tables.stream().flatMap(table -> find(table, name).stream()).findFirst();
        Mention mention = new Mention(tables, name, use, deliberateDepth > 0);
        // Attributes from before a table was closed can still be read and removed.
        boolean needsOpenTable = known.isEmpty()
                ? use != Use.REMOVED
                : use == Use.ASSIGNED && known.get().origin() == Column.Origin.SAMPLED;
        if (known.isEmpty() && use == Use.READ && qualifiers.contains(name.text())) {
            refuseQualifier(tables, name);
        }
        if (needsOpenTable && tables.stream().allMatch(SqlTable::isClosed)) {
            throw describe(mention).refusalOfClosedTable();
        } else if (needsOpenTable && haveOnlyDeclaredNames(tables)) {
            throw describe(mention).refusalOfUndeclared(followsTables);
        } else if (known.isEmpty()) {
            tables.forEach(table -> incomplete.put(table.name(), table));
            unsampled.merge(
                    new MentionKey(names(tables), name.text()),
                    mention,
                    (first, next) -> use.compareTo(first.use()) <= 0
                            ? first
                            : use == Use.ASSIGNED && first.isDeliberate()
                                    ? new Mention(tables, name, use, true)
                                    : next);
        }
        if (known.isEmpty() || known.get().origin() == Column.Origin.SAMPLED) {
            tables.stream().filter(SqlTable::isSqlTable).forEach(table -> undeclared.put(table.name(), table));
        }
        String attribute = known.map(Column::name).orElse(name.text());
        if (use == Use.ASSIGNED || use == Use.REMOVED) {
            (use == Use.ASSIGNED ? assigned : removed).add(attribute);
            writtenTables.addAll(names(tables));
        }
        tables.forEach(table -> listener.accept(table, attribute));
        return attribute;
    }

    /** Records that a statement stores an attribute of a whole item. Such a name is data, so it is never refused as a typo. */
    public String stored(SqlTable table, Identifier name) {
        deliberateDepth++;
        try {
            return use(table, name, Use.ASSIGNED);
        } finally {
            deliberateDepth--;
        }
    }

    /** Records a use of the steps that follow an attribute, and returns the path. */
    public Path use(SqlTable table, Path path, List<PathStep> steps, Position written, Use use) {
        members.check(
                table,
                path,
                written,
                use,
                deliberateDepth > 0 || steps.stream().allMatch(Arrows::isArrow),
                member -> deliberateDepth > 0
                        || steps.stream()
                                .anyMatch(step -> step instanceof NameStep name
                                        && name.isSubscript()
                                        && name.name().text().equals(member)));
        return path;
    }

    public void use(ComputedMember member) {
        computed.add(member);
    }

    /** Binds a subquery that cannot see a row of the statement. A column must not answer in place of that row. */
    public <T> T without(SqlTable table, Predicate<PathExpression> beginsWithRow, Supplier<T> binder) {
        BiPredicate<PathExpression, SqlType> before = meansUnseenRow;
        meansUnseenRow = (path, column) -> beginsWithRow.test(path)
                && !NameClash.isMember(
                        path,
                        column,
                        find(table, NameClash.qualifiedColumn(path)).isPresent(),
                        jsonHasArrows);
        T bound = binder.get();
        meansUnseenRow = before;
        return bound;
    }

    /** Binds the text of a view. A stricter reader refuses no name that the dialect and the rules of the view allow. */
    public <T> T inView(SessionOptions ofView, Supplier<T> binder) {
        boolean closed = closesSqlTables;
        boolean followed = followsTables;
        closesSqlTables &= ofView.hasOnSqlTables(Meaning.DECLARED_NAMES);
        followsTables |= !ofView.has(Meaning.DECLARED_NAMES);
        deliberateDepth++;
        try {
            return binder.get();
        } finally {
            deliberateDepth--;
            closesSqlTables = closed;
            followsTables = followed;
        }
    }

    /** Binds the columns of a query. Those of a stored view declare their names, so they refuse no write that does not use them. */
    public <T> T inColumns(Supplier<T> binder) {
        Map<MentionKey, Mention> before = deliberateDepth > 0 ? Map.copyOf(unsampled) : null;
        T bound = binder.get();
        if (before != null) {
            unsampled.replaceAll((key, mention) ->
                    before.getOrDefault(key, new Mention(mention.tables(), mention.name(), Use.TESTED, true)));
        }
        return bound;
    }

    /** Records the use of an attribute through the column of a view. A write that reads a likely typo there fails, unless it also assigns it. */
    public void useInView(SqlTable table, String attribute, Use use) {
        usedInViews.add(attribute);
        unsampled.computeIfPresent(
                new MentionKey(List.of(table.name()), attribute),
                (key, mention) -> mention.isDeliberate()
                                && mention.use() != Use.ASSIGNED
                                && use != Use.REMOVED
                                && describe(mention).isSlip()
                        ? new Mention(mention.tables(), mention.name(), use == Use.ASSIGNED ? use : Use.READ, true)
                        : mention);
    }

    /** Records that the statement reads or writes a table. */
    public void noteTable(SqlTable table) {
        tableNames.add(StoredNames.shown(table.name()));
        hasSqlTable |= table.isSqlTable();
        hasDocumentTable |= !table.isSqlTable();
    }

    /**
     * Checks a path whose first name is no table, and may be a column of this one. If that column has no members, a dot after
     * it counts as one after an unknown name.
     */
    public void checkDot(SqlTable table, PathExpression path) {
        if (isDotted(path)) {
            find(table, path.root()).ifPresent(column -> checkDot(table, column, path));
        }
    }

    /** The same for {@code table.column.member}, if a SQL table declares that column. */
    public void checkSecondDot(SqlTable table, Identifier column, PathExpression path) {
        if (table.isSqlTable()
                && path.steps().size() > 1
                && declared(table, column)
                        .filter(known -> !NameClash.mayHaveMembers(known.type()))
                        .isPresent()) {
            checkDot(
                    table,
                    new PathExpression(
                            column, path.steps().subList(1, path.steps().size()), path.position()));
        }
    }

    /** The same for the column of a view or a query that the path begins with. */
    public void checkDot(ColumnDescription column, PathExpression path, Function<String, SqlTable> tables) {
        if (isDotted(path) && meansUnseenRow.test(path, column.type())) {
            throw unknownTable(path.root());
        } else if (!isDotted(path) || NameClash.mayHaveMembers(column.certainType())) {
            return;
        }
        if (column.table() == null || column.attribute() == null) {
            refuseQualifier(List.of(), path.root());
        } else {
            SqlTable table = tables.apply(column.table());
            table.column(column.attribute()).ifPresent(declared -> checkDot(table, declared, path));
        }
    }

    private void checkDot(SqlTable table, Column column, PathExpression path) {
        if (meansUnseenRow.test(path, column.type())) {
            throw unknownTable(path.root());
        }
        boolean hasFixedType = table.isSqlTable() && column.origin() != Column.Origin.SAMPLED;
        // PartiQL may step into any attribute of a document. That is suspect only under the name of a table of the
        // statement.
        if (NameClash.mayHaveMembers(column.type())
                || !(hasFixedType || tableNames.contains(path.root().text()))) {
            return;
        }
        if (hasFixedType) {
            refuseQualifier(List.of(table), path.root());
        }
        Path member = new Path(
                column.name(),
                List.of(new Path.Name(((NameStep) path.steps().get(0)).name().text())));
        incomplete.put(table.name(), table);
        strayDots.add(new UnsampledName(
                path.root(),
                member,
                List.of(table.name()),
                Use.READ,
                null,
                false,
                hasFixedType,
                true,
                deliberateDepth > 0));
    }

    /** Refuses an unknown name before a dot, if the tables can have no undeclared attribute that it might mean. */
    public void refuseQualifier(List<SqlTable> tables, Identifier name) {
        if (haveOnlyDeclaredNames(tables)) {
            throw unknownTable(name);
        }
    }

    /** Where the rules follow the table, it may ask to be open, and a name without a table follows the others of the statement. */
    private boolean haveOnlyDeclaredNames(List<SqlTable> tables) {
        if (!closesSqlTables || !tables.stream().allMatch(SqlTable::isSqlTable)) {
            return false;
        }
        return !followsTables
                || (tables.isEmpty()
                        ? hasSqlTable && !hasDocumentTable
                        : tables.stream().noneMatch(table -> TableTraits.asksToBeOpen(table.definition())));
    }

    private static QueryException unknownTable(Identifier name) {
        return new QueryException(
                QueryErrorCode.UNKNOWN_TABLE,
                "there is no table \"" + name.text() + "\" here; add it to FROM, or write the alias that it has there",
                name.position());
    }

    /** Records that the statement makes groups or distinct rows of values whose types may vary. */
    public void groupUndeclared() {
        groupsUndeclared = true;
    }

    /** Records that the statement tests whether an attribute exists, so that its absence is expected. That does not clear a likely typo in a view. */
    public void tested(String attribute) {
        members.tested(attribute);
        strayDots.removeIf(dot -> dot.name().text().equals(attribute));
        unsampled.replaceAll((key, mention) -> key.attribute().equals(attribute)
                        && mention.use() == Use.READ
                        && (deliberateDepth > 0 || !mention.isDeliberate())
                ? new Mention(mention.tables(), mention.name(), Use.TESTED, mention.isDeliberate())
                : mention);
    }

    /** Whether the statement has already used this name for an attribute that the sample lacks. */
    public boolean isUnsampled(String attribute) {
        return unsampled.keySet().stream().anyMatch(key -> key.attribute().equals(attribute));
    }

    /** The attributes of a table that are used while a part of the statement is bound. */
    public Set<String> usedBy(Runnable binder, SqlTable table) {
        Set<String> used = new TreeSet<>();
        BiConsumer<SqlTable, String> before = listener;
        listener = (owner, attribute) -> {
            if (owner.name().equals(table.name())) {
                used.add(attribute);
            }
        };
        binder.run();
        listener = before;
        return used;
    }

    /** Notes a table whose sampled values the plan may follow. */
    public void follow(SqlTable table) {
        followed.put(table.name(), table);
    }

    /** Returns the result, once the whole statement is bound. */
    public SampleDependency dependency() {
        members.tables().forEach(table -> incomplete.put(table.name(), table));
        if (incomplete.isEmpty()
                && followed.isEmpty()
                && undeclared.isEmpty()
                && computed.isEmpty()
                && !groupsUndeclared) {
            return SampleDependency.NONE;
        }
        return new SampleDependency(
                List.copyOf(incomplete.values()),
                List.copyOf(followed.values()),
                List.copyOf(undeclared.values()),
                Stream.concat(
                                unsampled.values().stream()
                                        .sorted(Comparator.comparing(mention -> mention.use() != Use.READ))
                                        .limit(MOST_REPORTED)
                                        .map(this::describe)
                                        .filter(name -> name.endangersData() || name.isReported() || mayMissTwin(name)),
                                Stream.concat(
                                        members.checked(), strayDots.stream().limit(MOST_REPORTED)))
                        .toList(),
                Stream.concat(assigned.stream().map(Path::of), members.assigned().stream())
                        .toList(),
                List.copyOf(computed),
                groupsUndeclared);
    }

    /** Whether a written name may be a typo of one that only items outside the sample have. */
    private boolean mayMissTwin(UnsampledName name) {
        boolean renames = !assigned.isEmpty() && !removed.isEmpty();
        return (!name.isDeliberate()
                        || (name.ignoresCase()
                                && usedInViews.contains(name.path().attribute())))
                && name.tables().stream()
                        .map(incomplete::get)
                        .anyMatch(table -> samples.isDenied(table.name())
                                || !(renames || table.isSqlTable() || samples.isWhole(table)));
    }

    /** Warns of the attributes that the statement adds to tables that have had only their declared columns. */
    public List<Warning> additions() {
        return unsampled.values().stream()
                .filter(mention -> mention.use() == Use.ASSIGNED)
                .limit(MOST_REPORTED)
                .map(this::describe)
                .filter(name -> name.areAllDeclared() && !name.isSlip())
                .map(UnsampledName::warning)
                .toList();
    }

    private UnsampledName describe(Mention mention) {
        String written = mention.name().text();
        List<Column> columns = mention.tables().stream()
                .flatMap(table -> sampled(table, true).columns().stream())
                .toList();
        List<String> known = columns.stream()
                .map(Column::name)
                .filter(name -> !name.equals(written))
                .toList();
        // A statement that assigns one name and removes the other renames an attribute.
        Optional<String> intended = Misspellings.intended(written, known)
                .filter(other -> !(assigned.contains(written) && removed.contains(other))
                        && !(removed.contains(written) && assigned.contains(other)));
        Optional<String> nearest = intended.or(() -> known.stream()
                        .filter(name -> UnsampledName.begins(written, name))
                        .findFirst())
                .or(() -> Misspellings.nearest(written, known));
        boolean areAllDeclared = mention.tables().stream().allMatch(SqlTable::isSqlTable)
                && columns.stream().noneMatch(column -> column.origin() == Column.Origin.SAMPLED);
        return new UnsampledName(
                mention.name(),
                Path.of(written),
                names(mention.tables()),
                mention.use(),
                nearest.orElse(null),
                intended.isPresent(),
                areAllDeclared,
                qualifiers.contains(written),
                mention.isDeliberate());
    }

    private static List<String> names(List<SqlTable> tables) {
        return tables.stream().map(SqlTable::name).distinct().toList();
    }

    /** What a sample shows within the documents of a table. A wide sample is that of a star. */
    public MemberNames members(SqlTable table, boolean isWide) {
        SqlTable unused = isWide ? expand(table) : sampled(table, false);
        return samples.plannedMembers(table);
    }
}
