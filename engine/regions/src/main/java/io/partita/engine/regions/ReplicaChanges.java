package io.partita.engine.regions;

import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.request.TableUpdate;
import io.partita.engine.api.table.SchemaAttempts;
import io.partita.engine.api.table.StreamView;
import io.partita.engine.api.table.TableSchema;
import io.partita.engine.partitions.catalog.Table;
import io.partita.engine.partitions.partition.staging.CatalogRefusals;
import io.partita.engine.regions.definition.GlobalTable;
import io.partita.engine.regions.definition.SharedDefinition;
import io.partita.engine.regions.link.RegionParts;
import io.partita.engine.regions.message.RegionRequest;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;

/** Adds and drops replicas for clients. The texts are those of the service, where they are known. Safe for any number of threads. */
record ReplicaChanges(RegionParts parts) {

    private Table table(String name, String region) {
        Table table = parts.catalog().refreshed().visible().table(name);
        String here = parts.peers().here();
        if (table == null) {
            throw CatalogRefusals.noTable(name);
        } else if (region.equals(here)) {
            throw StoreException.validation(
                    "Cannot add or delete the local region through ReplicaUpdates. Use CreateTable, DeleteTable, or UpdateTable as required.");
        } else if (table.replication().isGlobal()
                && !table.replication().region().equals(here)) {
            throw StoreException.validation(misnamed(table));
        }
        return table;
    }

    static String misnamed(Table table) {
        return "Table " + table.name() + " belongs to region "
                + table.replication().region() + "; start the server with --region "
                + table.replication().region();
    }

    void add(String name, String region) {
        Table table = table(name, region);

        check(table);
        List<String> members = new ArrayList<>(table.replication().others().keySet());
        members.add(parts.peers().here());
        if (members.contains(region)) {
            throw StoreException.validation("Table " + name + " has a replica in region " + region + " already");
        }
        ask(region, table, new RegionRequest.Probe(members));
        Table global = SchemaAttempts.repeat(() -> {
            Table now = table(name, region);
            check(now);
            if (!now.definition().settings().stream().isOn()) {
                parts.store().updateTable(new TableUpdate.SwitchStream(name, StreamView.NEW_AND_OLD_IMAGES));
                throw StoreException.schemaChanged(name);
            } else if (!now.replication().isGlobal()) {
                parts.replicas().found(now, Long.toHexString(parts.host().random()), region);
            }
            return now;
        });
        if (global.replication().isGlobal()) {
            join(global, region);
        }
    }

    private static void check(Table table) {
        TableSchema schema = table.definition().schema();
        StreamView view = table.definition().settings().stream().view();
        if (view != null && view != StreamView.NEW_AND_OLD_IMAGES) {
            throw StoreException.validation("The stream of a global table has NEW_AND_OLD_IMAGES, and that of "
                    + table.name() + " has " + view + "; switch it off first");
        } else if (schema.spansRows()) {
            throw StoreException.validation(
                    "Table " + table.name()
                            + " has a unique constraint or takes part in a foreign key, which cannot hold across regions; drop the constraint first");
        } else if (schema.drawsFromSequences()) {
            throw StoreException.validation(
                    "Table " + table.name()
                            + " has a default from a sequence, which would give the same numbers in each region; use an identity column or a UUID");
        } else if (schema.isChanging() || table.schemaFault() != null) {
            throw new StoreException(
                    ErrorCode.RESOURCE_IN_USE,
                    "The schema of table " + table.name()
                            + " is being changed, or is damaged; add the replica when CHECK TABLE has succeeded");
        }
    }

    /** The oldest member numbers all new ones, so that two of them never get the same number. */
    private void join(Table table, String region) {
        String id = table.replication().id();
        SharedDefinition shared = parts.replicas().offered(table).shared();
        String oldest = Collections.min(shared.members().entrySet(), Map.Entry.comparingByValue())
                .getKey();
        GlobalTable unused = oldest.equals(parts.peers().here())
                ? admit(parts, table.name(), id, region)
                : parts.merge(
                        table.name(),
                        id,
                        ask(oldest, table, new RegionRequest.Sync(shared, shared.digest(), region))
                                .shared());
        parts.replicas().follow(table.name(), id);
    }

    static GlobalTable admit(RegionParts parts, String table, String id, String region) {
        String here = parts.peers().here();
        parts.peers().require(region);
        return parts.records().change(table, id, global -> {
            if (!global.shared().members().containsKey(here)) {
                throw new StoreException(
                        ErrorCode.RESOURCE_IN_USE, "Region " + here + " has just left table " + table + "; try again");
            }
            return global.with(
                    global.shared().withMember(region, global.shared().lastNumber() + 1, here), here);
        });
    }

    /** The client is not to take the failure of another region for one of its own request. */
    private RegionRequest.Reply ask(String region, Table table, RegionRequest.Question question) {
        try {
            return parts.peers().ask(region, table.name(), table.replication().id(), question);
        } catch (StoreException failure) {
            throw failure.code() == ErrorCode.VALIDATION
                    ? failure
                    : new StoreException(
                            ErrorCode.VALIDATION,
                            "Adding a replica needs region " + region + ", which has failed: " + failure.getMessage(),
                            failure);
        }
    }

    /** It works while the region is away, which learns of it when it is back. */
    void drop(String name, String region) {
        Table table = table(name, region);
        String here = parts.peers().here();
        if (!table.replication().others().containsKey(region)) {
            throw StoreException.validation(
                    "Update global table operation failed because one or more replicas were not part of the global table."
                            + " Please retry the request without these replicas: [" + region + "].");
        }
        String id = parts.replicas().record(table).id();
        GlobalTable unused = parts.records()
                .change(name, id, global -> global.with(global.shared().withoutMember(region, here), here));
        parts.replicas().follow(name, id);
    }
}
