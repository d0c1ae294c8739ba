package io.partita.engine.partitions.partition.tables;

import io.partita.engine.api.draft.ForkName;
import io.partita.engine.api.draft.Publication;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.table.ConversionHistory;
import io.partita.engine.partitions.catalog.Catalog;
import io.partita.engine.partitions.catalog.ForkChanges;
import io.partita.engine.partitions.catalog.PartitionPlace;
import io.partita.engine.partitions.catalog.Table;
import io.partita.engine.partitions.command.CatalogCommand.CloseTables;
import io.partita.engine.partitions.command.CatalogCommand.EndDraft;
import io.partita.engine.partitions.command.CatalogCommand.EndMerge;
import io.partita.engine.partitions.command.CatalogCommand.ForkCommand;
import io.partita.engine.partitions.command.CatalogCommand.ForkTable;
import io.partita.engine.partitions.command.CatalogCommand.MergeFork;
import io.partita.engine.partitions.command.CatalogCommand.PublishForks;
import io.partita.engine.partitions.command.CatalogCommand.ReopenTables;
import io.partita.engine.partitions.partition.staging.CatalogRefusals;
import io.partita.engine.partitions.partition.staging.StagedCatalog;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Checks and stages the steps of drafts in the catalog. */
record ForkWriter(StagedCatalog catalog, CopyWriter copies, DataRemoval removal) {

    void stage(long sequence, ForkCommand command) {
        Catalog before = catalog.staged();
        Catalog next = after(before, command);
        catalog.stage(next);
        for (Table old : before.tables()) {
            Table now = next.table(old.id());
            if (now == null) {
                removal.table(old);
            } else if (now.version() != old.version()) {
                copies.carryOut(sequence, old, now);
            }
        }
    }

    private static Catalog after(Catalog now, ForkCommand command) {
        ForkChanges changes = new ForkChanges(now);
        if (command instanceof ForkTable fork) {
            return now.table(fork.fork()) == null ? forked(now, fork) : now;
        } else if (command instanceof MergeFork merge) {
            return merged(now, now.table(merge.fork()), table(now, merge.source()));
        } else if (command instanceof EndMerge end) {
            Table fork = now.table(end.fork());
            Table source = table(now, end.source());
            boolean isMerged = source.forkState().isFolding()
                    && (fork == null
                            ? source.forkState().layers().isEmpty()
                            : fork.forkState().source() == source.id());
            return isMerged ? changes.ended(Stream.ofNullable(fork).toList(), List.of(source)) : now;
        } else if (command instanceof CloseTables close) {
            return now.forks().isCommitting(close.publication().draft()) ? now : closed(now, close.publication());
        } else if (command instanceof ReopenTables reopen) {
            return now.forks().closedAt(reopen.draft()) == reopen.closedAt()
                    ? changes.ended(List.of(), now.forks().closed(reopen.draft()))
                    : now;
        } else if (command instanceof PublishForks publish) {
            return changes.published(publish.draft(), publish.commitTime());
        }
        Map<Boolean, List<Table>> areForks =
                now.forks().of(((EndDraft) command).draft()).stream().collect(Collectors.partitioningBy(Table::isFork));
        return changes.ended(areForks.get(true), areForks.get(false));
    }

    private static Table table(Catalog now, String name) {
        Table table = now.table(name);
        if (table == null || name.startsWith(Table.HIDDEN)) {
            throw CatalogRefusals.noTable(ForkName.tableOf(name));
        }
        return table;
    }

    /** A move of the source is given up, and its task begins it again after the draft. */
    private static Catalog forked(Catalog now, ForkTable command) {
        Table source = table(now, command.source());
        source.replication().refuse(source.name(), "be forked");
        if (now.forks().isFrozen(source) || !new ForkChanges(now).isWhole(source)) {
            throw CatalogRefusals.inDraft(source);
        } else if (now.forks()
                .isCommitting(
                        Objects.requireNonNull(ForkName.parse(command.fork())).draft())) {
            throw CatalogRefusals.lostDraft("its commit has begun");
        }
        Catalog next = now;
        for (PartitionPlace place : now.partitions().values()) {
            if (place.table().id() == source.id() && place.partition().relocation() != null) {
                next = next.withoutRelocation(
                        Objects.requireNonNull(next.place(place.partition().id())));
            }
        }
        return new ForkChanges(next).forked(source, command.fork());
    }

    private static Catalog merged(Catalog now, @Nullable Table fork, Table source) {
        ForkChanges changes = new ForkChanges(now);
        if (fork == null || source.forkState().isFolding()) {
            return now;
        } else if (fork.forkState().source() != source.id()
                || now.forks().isFrozen(fork)
                || now.forks().isCommitting(fork.draft())
                || !changes.isWhole(fork)) {
            throw lost(fork);
        }
        return changes.merged(fork, source);
    }

    private static Catalog closed(Catalog now, Publication publication) {
        Map<Table, String> names = new LinkedHashMap<>();
        for (Publication.Replacement each : publication.tables()) {
            Table origin = each.origin() == null ? null : table(now, each.origin());
            Table fork = each.fork() == null ? null : table(now, each.fork());
            if (origin != null) {
                checkOrigin(origin, each);
            }
            if (fork != null) {
                checkFork(new ForkChanges(now), fork, origin);
            }
            if ((origin != null && names.put(origin, origin.name()) != null)
                    || (fork != null && (now.forks().isFrozen(fork) || names.put(fork, each.name()) != null))) {
                throw StoreException.validation("A commit names each table once, and only its newest fork");
            }
        }
        checkNames(now, names);
        return new ForkChanges(now).closed(publication.draft(), names);
    }

    private static void checkOrigin(Table origin, Publication.Replacement replacement) {
        origin.replication().refuse(origin.name(), "be replaced or dropped by a transaction");
        if (!origin.draft().isEmpty()
                || (replacement.schemaVersion() != 0 && replacement.schemaVersion() != origin.schemaVersion())) {
            throw lost(origin);
        } else if (replacement.fork() == null && origin.definition().settings().deletionProtected()) {
            throw CatalogRefusals.tableProtected();
        } else if (!replacement.name().equals(origin.name())
                && !origin.definition().settings().policies().isEmpty()) {
            throw StoreException.validation("Table " + origin.name()
                    + " has a resource policy, which would not apply under another name; delete the policy first");
        }
    }

    /** A stream or a history shows only what is folded into the table itself. */
    private static void checkFork(ForkChanges changes, Table fork, @Nullable Table origin) {
        if (!changes.isWhole(fork) || changes.originOf(fork) != (origin == null ? 0 : origin.id())) {
            throw lost(fork);
        } else if (origin != null) {
            List<ConversionHistory.Dated> earlier = origin.conversions().all();
            if (!fork.conversions().all().stream()
                            .limit(earlier.size())
                            .toList()
                            .equals(earlier)
                    || (origin.isRecorded() && !fork.forkState().from(fork.id()).contains(origin.id()))) {
                throw lost(origin);
            }
        }
    }

    private static void checkNames(Catalog now, Map<Table, String> names) {
        Set<String> taken = new HashSet<>(now.forks().closedNames());
        names.forEach((table, name) -> {
            Table bearer = now.table(name);
            if (table.isFork()
                    && (!taken.add(name)
                            || now.table(Table.HIDDEN + name) != null
                            || (bearer != null && !names.containsKey(bearer)))) {
                throw CatalogRefusals.tableExists(name);
            }
        });
    }

    private static StoreException lost(Table table) {
        return CatalogRefusals.lostDraft("another client has changed the table " + ForkName.tableOf(table.name()));
    }
}
