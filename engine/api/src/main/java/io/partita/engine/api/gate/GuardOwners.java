package io.partita.engine.api.gate;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.draft.ForkName;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.request.TableUpdate;
import io.partita.engine.api.restore.RestoreMark;
import io.partita.engine.api.scope.TablePrefix;
import io.partita.engine.api.system.SystemTable;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.api.table.TableDescription;
import io.partita.engine.api.table.TableSchema;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the table to which a guard table belongs. Its name does not say that, because it stays when the table is renamed. So the schema
 * records decide, and no record may take the guards of another one. Safe to share between threads.
 */
public final class GuardOwners {

    /** The groups are the prefix, the name without it, and the name that the table had at first. */
    private static final Pattern NAME = Pattern.compile("(.*?)(" + SystemTable.GUARDS + "(.*)_\\p{XDigit}{8})");

    private static final Pattern COPY = Pattern.compile(SystemTable.NEXT + "|" + SystemTable.FORMER);

    /** The members of the rules with the name of the guard table, and with the creation time of the table that it is for. */
    private static final String GUARDS = "guards";

    private static final String OWNER = "guardsOwner";

    private static final AttributeValue NO_OWNER = AttributeValue.of(-1);
    private static final int MOST_KNOWN = 4_096;

    private final ItemStore store;
    private final Map<String, List<TableDefinition>> known = new ConcurrentHashMap<>();

    public GuardOwners(ItemStore store) {
        this.store = store;
    }

    /** Whether a name is that of a guard table, under any prefix. */
    public static boolean isGuardTable(String name) {
        return name.contains(SystemTable.GUARDS)
                && NAME.matcher(ForkName.tableOf(name)).matches();
    }

    /** The stored name of the guard table that a table holds, or null. A restored copy only names that of its source. */
    public static @Nullable String guardsOf(TableDefinition table, Instant created) {
        return table.rules().get(GUARDS) instanceof AttributeValue.StringValue guards
                        && isGuardTable(guards.value())
                        && AttributeValue.of(created.toEpochMilli())
                                .equals(table.rules().get(OWNER))
                        && RestoreMark.in(table.rules()) == null
                ? GatedTables.prefix(table) + guards.value()
                : null;
    }

    /** A table without its guard table, so that its next writer builds another one. */
    public static TableDefinition withoutGuards(TableDefinition table) {
        Map<String, AttributeValue> rules = new HashMap<>(table.rules());
        rules.keySet().removeAll(List.of(GUARDS, OWNER));
        return table.withSchema(table.schema().withRules(rules));
    }

    /** A definition that leaves open which table its guards are for, if the described one holds them. */
    public static TableDefinition unowned(TableDescription table) {
        return guardsOf(table.definition(), table.created()) == null
                ? table.definition()
                : withOwner(table.definition(), NO_OWNER);
    }

    /** Lets a table that was created from such a definition hold its guards. */
    public static TableDescription claim(ItemStore store, TableDescription table) {
        return NO_OWNER.equals(table.definition().rules().get(OWNER))
                ? store.updateTable(new TableUpdate.Alter(
                        table.name(),
                        table.name(),
                        withOwner(
                                        table.definition(),
                                        AttributeValue.of(table.created().toEpochMilli()))
                                .schema(),
                        null,
                        table.schemaStatus().version()))
                : table;
    }

    private static TableDefinition withOwner(TableDefinition table, AttributeValue owner) {
        Map<String, AttributeValue> rules = new HashMap<>(table.rules());
        rules.put(OWNER, owner);
        return table.withSchema(table.schema().withRules(rules));
    }

    /** The table after which a guard table is named. */
    public static String namesake(String guards) {
        return NAME.matcher(guards).replaceFirst("$1$3");
    }

    /** The table of which ALTER TABLE has made a copy, or the table itself. */
    public static String original(String table) {
        return COPY.matcher(table).replaceFirst("");
    }

    /** The stored names of the tables to which a table refers. Their writers remove stamps from its guards. */
    public static Stream<String> parentsOf(TableDefinition child) {
        List<AttributeValue> constraints =
                child.rules().get("constraints") instanceof AttributeValue.ListValue list ? list.elements() : List.of();
        return constraints.stream()
                .flatMap(each -> each instanceof AttributeValue.MapValue rule
                                && rule.entries().get("parent") instanceof AttributeValue.StringValue parent
                        ? Stream.of(GatedTables.prefix(child) + parent.value())
                        : Stream.empty());
    }

    /** Whether the schema of a table names a guard table, which is given by its stored name. */
    public static boolean names(TableDefinition table, String guards) {
        return table.rules().get(GUARDS) instanceof AttributeValue.StringValue own
                && guards.equals(GatedTables.prefix(table) + own.value());
    }

    /** The table that has these guards, or else those whose changes are building or dropping them. This may wait for other nodes. */
    public List<TableDefinition> of(String guards) {
        List<TableDefinition> owners = known.get(guards);
        if (owners == null || !owners.stream().allMatch(this::isCurrent)) {
            owners = search(guards);
            if (known.size() >= MOST_KNOWN) {
                known.clear();
            }
            if (owners.isEmpty()) {
                known.remove(guards);
            } else {
                known.put(guards, owners);
            }
        }
        return owners;
    }

    private boolean isCurrent(TableDefinition owner) {
        TableDefinition now = GatedTables.find(store, owner.name());
        return now != null && now.rules().equals(owner.rules());
    }

    private List<TableDefinition> search(String guards) {
        Matcher name = NAME.matcher(guards);
        if (!name.matches()) {
            return List.of();
        }
        AttributeValue shown = AttributeValue.of(name.group(2));
        Predicate<TableDefinition> hasPrefix =
                table -> GatedTables.prefix(table).equals(name.group(1));
        TableDefinition namesake =
                store.capabilities().asynchronous() ? null : GatedTables.find(store, namesake(guards));
        if (namesake != null && hasPrefix.test(namesake) && holds(namesake, shown)) {
            // A cache node would have to ask its endpoint for every table.
            return List.of(namesake);
        }
        List<TableDefinition> naming = naming(shown).filter(hasPrefix).toList();
        return naming.size() < 2
                ? naming
                : naming.stream()
                        .filter(table -> holds(table, shown))
                        .findFirst()
                        .map(List::of)
                        .orElse(naming);
    }

    /** A restored copy names the guards of its source until it has built its own, but does not hold them. */
    private boolean holds(TableDefinition table, AttributeValue guards) {
        return guards.equals(table.rules().get(GUARDS))
                && AttributeValue.of(store.describeTable(table.name()).created().toEpochMilli())
                        .equals(table.rules().get(OWNER));
    }

    private Stream<TableDefinition> naming(AttributeValue guards) {
        return store.listTables().stream()
                .map(table -> GatedTables.find(store, table))
                .filter(table -> table != null
                        && (guards.equals(table.rules().get(GUARDS))
                                || contains(table.rules().get("change"), guards)));
    }

    private static boolean contains(@Nullable AttributeValue document, AttributeValue text) {
        if (document instanceof AttributeValue.MapValue map) {
            return map.entries().values().stream().anyMatch(member -> contains(member, text));
        }
        return document instanceof AttributeValue.ListValue list
                ? list.elements().contains(text)
                : text.equals(document);
    }

    /**
     * Checks the rules that a client wants to give a table.
     *
     * @throws StoreException VALIDATION if they take the guards of another table
     */
    public void checkClaim(String table, TableSchema schema) {
        Map<String, AttributeValue> rules = schema.rules();
        Predicate<TableDefinition> hasPrefix =
                other -> GatedTables.prefix(other).equals(schema.options().getOrDefault(TablePrefix.OPTION, ""));
        AttributeValue guards = rules.get(GUARDS);
        AttributeValue owner = rules.getOrDefault(OWNER, NO_OWNER);
        Predicate<TableDefinition> agrees =
                other -> Objects.equals(guards, other.rules().get(GUARDS))
                        && owner.equals(other.rules().get(OWNER));
        TableDefinition now = store.knownDefinition(table);
        if (guards != null
                && !owner.equals(NO_OWNER)
                && (now == null || !agrees.and(hasPrefix).test(now))) {
            List<TableDefinition> naming = naming(guards).filter(hasPrefix).toList();
            if (naming.stream()
                    .anyMatch(other -> !other.name().equals(ForkName.tableOf(table))
                            && !agrees.test(other)
                            && (guards.equals(other.rules().get(GUARDS))
                                    || !other.name().startsWith(GatedTables.prefix(other) + SystemTable.FORMER)))) {
                throw StoreException.validation("The schema of table " + table + " names the guards of another table");
            }
        }
    }
}
