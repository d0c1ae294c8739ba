package io.partita.engine.server.access;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.RefusalTexts;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.system.SystemTable;
import io.partita.engine.api.system.TemporarySchema;
import io.partita.engine.server.call.Permission;
import io.partita.engine.server.call.Resources;
import io.partita.engine.server.error.ErrorType;
import io.partita.engine.server.error.ServiceException;
import io.partita.engine.server.policy.Access;
import io.partita.engine.server.policy.Action;
import io.partita.engine.server.policy.ConditionKey;
import io.partita.engine.server.policy.Grant;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/** Derives the rights on a sequence or on the lock of a row from the rights on its table. Safe for many threads. */
final class SystemItemRights {
    private static final String SEQUENCES = SystemTable.SEQUENCES.tableName();
    private static final String LOCKS = SystemTable.ROW_LOCKS.tableName();
    private static final List<Action> WRITES = List.of(Action.PUT_ITEM, Action.UPDATE_ITEM, Action.DELETE_ITEM);
    private static final List<Action> DEFINITIONS =
            List.of(Action.CREATE_TABLE, Action.TAG_RESOURCE, Action.DELETE_TABLE);
    private static final Set<Action> OTHER_WRITES =
            Set.of(Action.BATCH_WRITE_ITEM, Action.PARTIQL_INSERT, Action.PARTIQL_UPDATE, Action.PARTIQL_DELETE);

    private static final int LONGEST_NAME = 63;
    private static final int KEPT_OF_TABLE = 28;

    private final ItemStore store;
    private final Resources resources;
    private final SequenceOwners sequences;

    /** What the table of an item says about a write of the item, from the least to the most. */
    private enum Right {
        DENIED,
        BY_POLICY,
        GIVEN
    }

    SystemItemRights(ItemStore store, Resources resources) {
        this.store = store;
        this.resources = resources;
        this.sequences = new SequenceOwners(store.catalogWatch());
    }

    /** Checks an access to any resource. Unless it is one of the two system tables, the policies alone decide. */
    void check(Access access, Permission own) {
        boolean isSystemTable =
                access.resource().endsWith(SEQUENCES) || access.resource().endsWith(LOCKS);
        String table = isSystemTable && own.ofUser() != null ? resources.tableOf(access.resource()) : null;
        Right right = table == null || table.contains("/") ? Right.BY_POLICY : right(access, table, own);
        if (right != Right.GIVEN || own.denies(access)) {
            own.check(access);
        }
        if (right == Right.DENIED && access.action() != Action.GET_ITEM) {
            throw new ServiceException(
                    ErrorType.ACCESS_DENIED, RefusalTexts.ITEM_OF_OTHER_TABLE + ", in resource: " + access.resource());
        }
    }

    private Right right(Access access, String table, Permission own) {
        Action action = access.action();
        if (action == Action.DESCRIBE_TABLE) {
            // A driver asks for the key of the table before it uses an item.
            return WRITES.stream().anyMatch(Objects.requireNonNull(own.ofUser())::allowsSomewhere)
                    ? Right.GIVEN
                    : Right.BY_POLICY;
        } else if (action != Action.GET_ITEM && !WRITES.contains(action) && !OTHER_WRITES.contains(action)) {
            return Right.BY_POLICY;
        }
        boolean isLock = table.endsWith(LOCKS);
        String prefix = table.substring(0, table.length() - (isLock ? LOCKS : SEQUENCES).length());
        if (!isLock && store.catalogWatch().isInProcess() && store.knownDefinition(table) == null) {
            provideSequences(prefix, own);
        }
        List<String> keys = Objects.requireNonNullElse(access.values(ConditionKey.LEADING_KEYS), List.of());
        if (isLock && keys.isEmpty() && store.catalogWatch().isInProcess() && store.knownDefinition(table) == null) {
            // Without the table, the key of an item is unknown. The driver creates it after this answer.
            throw new ServiceException(ErrorType.RESOURCE_NOT_FOUND, "Requested resource not found");
        }
        return keys.stream()
                .map(key -> isLock ? ofLock(prefix, key, own) : ofSequence(prefix, key, own))
                .min(Comparator.naturalOrder())
                .orElse(Right.BY_POLICY);
    }

    /** A temporary table may have the first sequence. Its user gets the table of sequences, but no right to choose how that is defined. */
    private void provideSequences(String prefix, Permission own) {
        Access creation = Access.of(Action.CREATE_TABLE, resources.table(prefix + SEQUENCES));
        String mark = prefix + TemporarySchema.of("", 0).mark();
        try {
            if (!own.allows(creation)
                    && !own.denies(creation)
                    && own.allows(Access.of(Action.CREATE_TABLE, resources.table(mark)))) {
                store.createTable(SystemTable.SEQUENCES.definition().withName(prefix + SEQUENCES));
            }
        } catch (StoreException failure) {
            if (failure.code() != ErrorCode.RESOURCE_IN_USE) {
                throw failure;
            }
        }
    }

    /** The id of a lock has only a digest of its key, so a user of some rows could lock the others too. */
    private Right ofLock(String prefix, String id, Permission own) {
        String table = prefix + id.substring(0, Math.max(0, id.indexOf('/')));
        return table.endsWith(LOCKS) || store.knownDefinition(table) == null ? Right.BY_POLICY : ofTable(table, own);
    }

    /** A schema record can claim any sequence, so a claim gives a right only if the sequence bears the name of the table. */
    private Right ofSequence(String prefix, String name, Permission own) {
        TemporarySchema schema = TemporarySchema.in(name);
        if (schema != null
                && name.startsWith(schema.prefix())
                && !own.hidesTemporary(name)
                && ofTable(prefix + schema.mark(), own) == Right.GIVEN) {
            return Right.GIVEN;
        }
        List<SequenceOwners.Use> uses = sequences.of(prefix, name);
        List<String> owners = uses.stream()
                .filter(SequenceOwners.Use::isOwner)
                .map(SequenceOwners.Use::table)
                .toList();
        if (owners.isEmpty()) {
            return Right.BY_POLICY;
        } else if (owners.stream().allMatch(table -> ofTable(table, own) == Right.GIVEN)
                && owners.stream()
                        .anyMatch(table ->
                                table.startsWith(prefix) && bearsName(name, table.substring(prefix.length())))) {
            return Right.GIVEN;
        }
        return uses.stream().allMatch(use -> ofTable(use.table(), own) == Right.DENIED)
                ? Right.DENIED
                : Right.BY_POLICY;
    }

    /** A name of PostgreSQL's greatest length keeps only the beginning of a long table's. */
    private static boolean bearsName(String sequence, String table) {
        String stem = sequence.length() == LONGEST_NAME && table.length() > KEPT_OF_TABLE
                ? table.substring(0, KEPT_OF_TABLE)
                : table + "_";
        return sequence.regionMatches(true, 0, stem, 0, stem.length());
    }

    private Right ofTable(String table, Permission own) {
        Function<Action, Grant> grant =
                action -> own.grant(GuardPermission.asDriver(action, resources.table(table), null));
        if (WRITES.stream().map(grant).anyMatch(Grant.ALL_ITEMS::equals)) {
            return Right.GIVEN;
        }
        boolean mayChange = Stream.of(WRITES, OTHER_WRITES, DEFINITIONS)
                .flatMap(Collection::stream)
                .anyMatch(action ->
                        grant.apply(action) != Grant.NO_ITEMS || own.allows(Access.of(action, resources.table(table))));
        return mayChange ? Right.BY_POLICY : Right.DENIED;
    }
}
