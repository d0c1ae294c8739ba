package io.partita.engine.api.scope;

import io.partita.engine.api.CallLimit;
import io.partita.engine.api.DatabaseSettings;
import io.partita.engine.api.ItemStore;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.request.TableUpdate;
import io.partita.engine.api.system.SystemTable;
import io.partita.engine.api.system.TemporarySchema;
import io.partita.engine.api.table.TableDescription;
import io.partita.engine.api.table.TableSchema;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The databases of a store. The default one has the tables as they are named. Any other is the prefix {@code partita_db.NAME.}, and exists as long as an empty table
 * marks it. A name has no dot, so no two prefixes overlap. Policies and backups need to know nothing of databases. The default database has a mark only if it has
 * {@linkplain DatabaseSettings settings}.
 *
 * @param root the tables of the default database, and with them those of all others
 * @param current the database of the caller
 */
public record Databases(ItemStore root, String current) {
    public static final String DEFAULT = "partita";

    /** The names of the default database. Tools connect to the second one when they want to create another. */
    public static final Set<String> DEFAULT_NAMES = Set.of(DEFAULT, "postgres");

    public static final String NAME_RULE = "the name of a database has 1 to 63 letters, digits, and the signs _ and -";

    private static final String START = "partita_db.";
    private static final String MARK = SystemTable.DATABASE_MARK;
    private static final Pattern PREFIX = Pattern.compile("(.*?)" + Pattern.quote(START) + "([\\w-]{1,63})\\.");

    /** The databases as a connection with a table prefix sees them. */
    public static Databases of(ItemStore store, String prefix) {
        Matcher parts = PREFIX.matcher(prefix);
        return new Databases(PrefixedStore.of(store, parts.matches() ? parts.group(1) : prefix), nameIn(prefix));
    }

    public static String nameIn(String prefix) {
        Matcher parts = PREFIX.matcher(prefix);
        return parts.matches() ? parts.group(2) : DEFAULT;
    }

    /** The name of the database that a stored table belongs to. */
    public static String ofTable(String stored) {
        Matcher parts = stored.contains(START) ? PREFIX.matcher(stored) : null;
        return parts != null && parts.lookingAt() ? parts.group(2) : DEFAULT;
    }

    public static String prefixOf(String name) {
        return DEFAULT_NAMES.contains(name) ? "" : START + name + ".";
    }

    /** What the store puts before the names of {@link #root}. */
    public String rootPrefix() {
        return root instanceof PrefixedStore prefixed ? prefixed.prefix().text() : "";
    }

    /** The same for the tables of the caller's database. */
    public String wholePrefix() {
        return rootPrefix() + prefixOf(current);
    }

    /** A name must not make its tables look like the companions of others. */
    public static boolean isName(String name) {
        return name.matches("[\\w-]{1,63}")
                && !SystemTable.isPassing(prefixOf(name))
                && !name.contains(SystemTable.NEXT)
                && !name.contains(SystemTable.FORMER);
    }

    /** Whether a database leaves a table out of its listings: its own mark, and the tables of other databases. */
    public static boolean hides(String table) {
        return table.startsWith(START) || table.equals(MARK);
    }

    /** Whether a name in the caller's database is that of its mark, or of a table of another database. */
    public boolean isOutOfReach(String table) {
        return current.equals(DEFAULT)
                ? table.startsWith(START) && PREFIX.matcher(table).lookingAt()
                : table.equals(MARK);
    }

    /** The names of all databases, or only the certain ones if the caller may not list tables. */
    public List<String> names() {
        Set<String> names = new TreeSet<>(List.of(DEFAULT, current));
        try {
            root.listTables().stream()
                    .filter(table -> table.startsWith(START) && table.endsWith(MARK))
                    .map(table -> nameIn(table.substring(0, table.length() - MARK.length())))
                    .forEach(names::add);
        } catch (StoreException failure) {
            if (failure.code() != ErrorCode.ACCESS_DENIED) {
                throw failure;
            }
        }
        return List.copyOf(names);
    }

    /** A caller who may neither describe the mark nor list tables finds only her own database and the default one. */
    public boolean exists(String name) {
        try {
            return DEFAULT_NAMES.contains(name) || (isName(name) && root.describeKeys(prefixOf(name) + MARK) != null);
        } catch (StoreException failure) {
            if (failure.code() != ErrorCode.RESOURCE_NOT_FOUND && failure.code() != ErrorCode.ACCESS_DENIED) {
                throw failure;
            }
            return failure.code() == ErrorCode.ACCESS_DENIED && names().contains(name);
        }
    }

    /** Returns false if the database exists already. */
    public boolean create(String name, Map<String, String> settings) {
        return !DEFAULT_NAMES.contains(name) && mark(name, settings);
    }

    /** The tables of a database, under the names that its connections use. */
    public ItemStore tablesIn(String name) {
        return PrefixedStore.below(root, prefixOf(name));
    }

    /** Gives the default database of a new store its settings, unless another process has just done so. */
    public void found(Map<String, String> settings) {
        mark(DEFAULT, settings);
    }

    private boolean mark(String name, Map<String, String> settings) {
        return MarkedTables.mark(root, markOf(name), DatabaseSettings.into(TableSchema.EMPTY, settings));
    }

    public static String markOf(String name) {
        return prefixOf(name) + MARK;
    }

    /** The stored names of the marks whose settings apply under a prefix; the last one wins. A plain prefix is a part of the default database. */
    public static List<String> marksOf(String prefix) {
        return PREFIX.matcher(prefix).matches() ? List.of(prefix + MARK) : List.of(MARK, prefix + MARK);
    }

    /** The settings of the caller's database. */
    public DatabaseSettings settings() {
        return root.databaseSettings(prefixOf(current));
    }

    /**
     * Changes the settings of a database by compare-and-set.
     *
     * @param change edits the values, and may run several times
     */
    public void alter(String name, Consumer<Map<String, String>> change) {
        while (!tryToAlter(name, change)) {
            CallLimit.current().check();
        }
    }

    private boolean tryToAlter(String name, Consumer<Map<String, String>> change) {
        Map<String, String> values = new HashMap<>();
        try {
            TableDescription mark = root.describeTable(markOf(name));
            TableSchema schema = mark.definition().schema();
            values.putAll(DatabaseSettings.in(schema));
            change.accept(values);
            root.updateTable(new TableUpdate.Alter(
                    mark.name(),
                    mark.name(),
                    DatabaseSettings.into(schema, values),
                    null,
                    mark.schemaStatus().version()));
            return true;
        } catch (StoreException failure) {
            if (failure.isSchemaChanged()) {
                return false;
            } else if (failure.code() != ErrorCode.RESOURCE_NOT_FOUND || !DEFAULT_NAMES.contains(name)) {
                throw failure;
            }
            change.accept(values);
            return values.isEmpty() || mark(name, values);
        }
    }

    /** Drops a database other than the default one. Its mark goes last, so a drop that was interrupted can be repeated. Temporary tables end with their connections. */
    public void drop(String name, Consumer<String> onDropped) {
        String mark = START + name + "." + MARK;
        Predicate<String> isContent = table -> isDroppedWith(name, table) && !table.equals(mark);
        MarkedTables.drop(root, isContent, onDropped);
        MarkedTables.drop(root, mark::equals, onDropped);
        // A client without a session may have created a table meanwhile. From now on, it finds the mark gone.
        MarkedTables.drop(root, isContent.and(table -> !exists(name)), onDropped);
    }

    /** The stored names of the tables that {@link #drop} would drop. */
    public List<String> tablesOf(String name) {
        return root.listTables().stream()
                .filter(table -> isDroppedWith(name, table))
                .toList();
    }

    private static boolean isDroppedWith(String name, String table) {
        return table.startsWith(START + name + ".") && TemporarySchema.in(table) == null;
    }
}
