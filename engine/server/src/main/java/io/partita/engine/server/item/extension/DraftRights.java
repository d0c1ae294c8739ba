package io.partita.engine.server.item.extension;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.draft.DraftRequest;
import io.partita.engine.api.draft.ForkName;
import io.partita.engine.api.draft.Publication;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.gate.GatedTables;
import io.partita.engine.api.gate.GuardOwners;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.server.call.Permission;
import io.partita.engine.server.call.Resources;
import io.partita.engine.server.error.ErrorType;
import io.partita.engine.server.error.ServiceException;
import io.partita.engine.server.policy.Access;
import io.partita.engine.server.policy.Action;
import io.partita.engine.server.policy.Permissions;
import io.partita.engine.server.table.DescribeRights;
import io.partita.engine.server.table.RenameTable;
import java.util.List;

/** Decides who may fork and publish tables. For all other steps, the secret id of the draft is enough. A refusal is a {@link ServiceException}. */
public record DraftRights(ItemStore store, Resources resources, Permission permission) {
    public void check(DraftRequest request) {
        if (request.step() == DraftRequest.Step.FORK && !ForkName.isFork(request.source())) {
            requireOwner(request.source());
        } else if ((request.step() == DraftRequest.Step.BEGIN || request.step() == DraftRequest.Step.BEGIN_IN_PROCESS)
                && !mayOwnAny()) {
            throw denied("its tables");
        }
    }

    /** The engine keeps a record of each draft. */
    private boolean mayOwnAny() {
        Permissions user = permission.ofUser();
        return user == null
                || user.allowsSomewhere(Action.CREATE_TABLE)
                || store.catalogWatch().tables().stream().anyMatch(table -> owns(table.name()));
    }

    /** A publication that is sent again after its success passes too. */
    public void check(Publication publication) {
        for (Publication.Replacement table : publication.tables()) {
            String first = table.fork() == null ? table.name() : ForkName.tableOf(table.fork());
            if (!GuardOwners.isGuardTable(first) && !GuardOwners.isGuardTable(table.name())) {
                checkTable(table, first);
            } else if (!first.equals(table.name())) {
                throw ServiceException.validation("A guard table keeps its name, and no other table takes it");
            } else {
                checkGuards(table, publication);
            }
        }
    }

    private void checkTable(Publication.Replacement table, String first) {
        requireOwner(table.name());
        String target = resources.table(table.name());
        if (table.origin() == null) {
            requireOwner(GuardOwners.original(first));
            permission.checkRenaming(target, target);
        } else if (!first.equals(table.name())) {
            requireOwner(first);
            permission.checkRenaming(resources.table(first), target);
            TableDefinition origin = GatedTables.find(store, first);
            if (origin != null) {
                RenameTable.checkParts(store, resources, permission, origin, table.name());
            }
        }
    }

    /** New guards come with the table that names them. */
    private void checkGuards(Publication.Replacement guards, Publication publication) {
        String name = guards.name();
        if (guards.fork() != null && guards.origin() != null) {
            requireOwner(name);
            return;
        }
        Access access =
                Access.of(guards.fork() == null ? Action.DELETE_TABLE : Action.CREATE_TABLE, resources.table(name));
        boolean comesWithTable = guards.fork() != null
                && !permission.denies(access)
                && new GuardOwners(store).of(name).isEmpty()
                && publication.tables().stream()
                        .filter(table -> table.fork() != null && !GuardOwners.isGuardTable(table.name()))
                        .map(table -> GatedTables.find(store, table.fork()))
                        .anyMatch(fork -> fork != null && GuardOwners.names(fork, name));
        if (!comesWithTable) {
            if (guards.fork() != null
                    && GatedTables.find(store, guards.fork()) == null
                    && GatedTables.find(store, name) == null) {
                throw ServiceException.of(new StoreException(
                        ErrorCode.TRANSACTION_CONFLICT, "The transaction has lost its tables; run it again"));
            }
            permission.check(access);
        }
    }

    private void requireOwner(String table) {
        if (!(GuardOwners.isGuardTable(table) ? mayForkGuards(table) : owns(table))) {
            throw denied(table);
        }
    }

    /** A transaction that deletes parents removes their stamps from the guards of the child. */
    private boolean mayForkGuards(String guards) {
        List<TableDefinition> owners = new GuardOwners(store).of(guards);
        return owners.isEmpty()
                ? owns(guards)
                : owners.stream()
                        .allMatch(owner -> owns(GuardOwners.original(owner.name()))
                                || (permission.allows(Access.of(Action.DESCRIBE_TABLE, resources.table(guards)))
                                        && GuardOwners.parentsOf(owner).anyMatch(this::owns)));
    }

    private boolean owns(String table) {
        return DescribeRights.owns(permission, resources.table(table));
    }

    private static ServiceException denied(String table) {
        return new ServiceException(
                ErrorType.ACCESS_DENIED,
                "A transaction with definitions or very many rows needs the permissions to read, write, create, alter and drop all of "
                        + table);
    }
}
