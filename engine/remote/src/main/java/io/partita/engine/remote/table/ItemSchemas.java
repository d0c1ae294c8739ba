package io.partita.engine.remote.table;

import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.table.ColumnTags;
import io.partita.engine.api.table.SchemaEncoding;
import io.partita.engine.api.table.TableDescription.SchemaStatus;
import io.partita.engine.api.table.TableSchema;
import io.partita.engine.remote.client.WritePrecondition;
import io.partita.engine.remote.error.ServiceErrors;
import io.partita.engine.remote.probe.EndpointProbe;
import io.partita.engine.remote.table.SchemaItems.Revision;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.services.dynamodb.model.TableDescription;

/**
 * The schemas of tables at an endpoint whose catalog holds none. The item in the system table is the record, and the tags
 * are a copy for users who may not read that table. The tags count only where no record can be read. Safe to share between threads.
 */
final class ItemSchemas {

    /** With the default pauses, about half a minute. */
    private static final int LOOKS_FOR_THE_COPY = 22;

    /** What the names of the attributes begin with that the driver keeps for itself. */
    private static final String HIDDEN = "partita$";

    private final SchemaItems items;
    private final TableTags tags;
    private final EndpointProbe probe;
    private final Backoff backoff;

    /**
     * A table as it was read.
     *
     * @param record null if there is none, or it cannot be read
     * @param isRecordKnown whether the record was read, or found to be absent
     * @param allTags null if the caller may not read them
     * @param obstacle why a change might overwrite declarations that were not read, or null
     */
    record Reading(
            TableDescription table,
            TableDeclarations declarations,
            @Nullable Revision record,
            boolean isRecordKnown,
            @Nullable Map<String, String> allTags,
            @Nullable StoreException obstacle) {}

    ItemSchemas(SchemaItems items, TableTags tags, EndpointProbe probe, Backoff backoff) {
        this.items = items;
        this.tags = tags;
        this.probe = probe;
        this.backoff = backoff;
    }

    String systemTable() {
        return items.systemTable();
    }

    private boolean hasTags(TableDescription table) {
        return table.tableArn() != null && probe.get().declaredColumns();
    }

    Reading read(TableDescription table) {
        // The tags come first. Then the record is at least as new as their copy of it.
        Map<String, String> shown = hasTags(table) ? tags.latest(table) : Map.of();
        Revision record;
        try {
            record = table.tableName().equals(systemTable()) ? null : items.read(table);
        } catch (StoreException failure) {
            if (failure.code() == ErrorCode.CORRUPTION) {
                return fromTags(table, shown, false, failure);
            } else if (!ServiceErrors.isDeniedByPolicy(failure)) {
                throw failure;
            }
            // Policies deny the system table whether it exists or not, so only tags and hidden keys can show a record.
            boolean mayExist = shown == null
                    || !hasTags(table)
                    || SchemaTags.revision(shown) > 0
                    || table.attributeDefinitions().stream()
                            .anyMatch(key -> key.attributeName().startsWith(HIDDEN));
            return fromTags(
                    table, shown, false, mayExist ? denial("its schema record", "GetItem of " + systemTable()) : null);
        }
        return record == null
                ? fromTags(
                        table,
                        shown,
                        !table.tableName().equals(systemTable()),
                        shown == null ? denial("its tags", "ListTagsOfResource") : null)
                : new Reading(table, declarations(table, record.schema(), shown, null), record, true, shown, null);
    }

    private static StoreException denial(String what, String action) {
        return new StoreException(
                ErrorCode.ACCESS_DENIED, "this user may not read " + what + "; allow dynamodb:" + action);
    }

    private Reading fromTags(
            TableDescription table,
            @Nullable Map<String, String> shown,
            boolean isRecordKnown,
            @Nullable StoreException obstacle) {
        Map<String, String> whole = shown == null ? null : tags.whole(table, shown);
        String fault = obstacle == null ? null : obstacle.getMessage();
        TableSchema schema = TableSchema.EMPTY;
        try {
            schema = SchemaTags.read(whole == null ? Map.of() : whole);
        } catch (StoreException damaged) {
            fault = fault == null
                    ? "its tags " + ColumnTags.PREFIX + "* are damaged; declare its columns again with ALTER TABLE"
                    : fault;
        }
        return new Reading(table, declarations(table, schema, whole, fault), null, isRecordKnown, whole, obstacle);
    }

    private static TableDeclarations declarations(
            TableDescription table, TableSchema schema, @Nullable Map<String, String> shown, @Nullable String fault) {
        long version = SchemaEncoding.version(table.tableName(), SchemaItems.identity(table), schema);
        return new TableDeclarations(
                schema, shown == null ? Map.of() : SchemaTags.others(shown), new SchemaStatus(version, false, fault));
    }

    /**
     * Gives a table that is being created its record.
     *
     * @return false if the caller may not write records
     */
    boolean create(TableDescription table, TableSchema schema) {
        try {
            // If the table has a record already, another client has altered it since.
            boolean unused = items.replace(table, null, schema, 1);
            return true;
        } catch (StoreException failure) {
            if (ServiceErrors.isDeniedByPolicy(failure)) {
                return false;
            }
            throw failure;
        }
    }

    /** Replaces the schema that was read, or fails with {@link StoreException#isSchemaChanged}. */
    void replace(Reading before, TableSchema schema) {
        TableDescription table = before.table();
        StoreException obstacle = before.obstacle();
        if (obstacle != null) {
            throw new StoreException(
                    obstacle.code(),
                    "a change of table \"" + table.tableName() + "\" would overwrite declarations that cannot be read: "
                            + obstacle.getMessage());
        }
        Map<String, String> others = before.declarations().otherTags();
        if (probe.isPartita()) {
            requireTags(schema, others);
        }
        Map<String, String> shown = before.allTags() == null ? Map.of() : before.allTags();
        long revision =
                Math.max(before.record() == null ? 0 : before.record().revision(), SchemaTags.revision(shown)) + 1;
        try {
            if (!items.replace(table, before.record(), schema, revision)) {
                throw StoreException.schemaChanged(table.tableName());
            }
        } catch (StoreException failure) {
            if (!ServiceErrors.isDeniedByPolicy(failure)
                    || before.record() != null
                    || !hasTags(table)
                    || !SchemaTags.express(schema, others)) {
                throw failure;
            }
            // A user who may not write records can still alter a table that has only tags.
            tags.replace(table, shown, SchemaTags.of(schema, others));
            return;
        }
        AcceptedChange.finish(table.tableName(), () -> {
            copyToTags(table);
            return table;
        });
    }

    /** A cache node before Amazon passes only the tags on to the record of its table. So they must hold all. */
    static void requireTags(TableSchema schema, Map<String, String> otherTags) {
        if (!SchemaTags.express(schema, otherTags)) {
            throw new StoreException(
                    ErrorCode.NOT_SUPPORTED,
                    "this cache node passes declarations on in 50 tags, which hold no comments and not so many columns; connect to its upstream endpoint for this statement");
        }
    }

    /** Copies the latest record into the tags. At an endpoint of another product, a caller without the permission skips that. */
    void copyToTags(TableDescription table) {
        try {
            if (hasTags(table)) {
                converge(table);
            }
        } catch (StoreException failure) {
            if (!ServiceErrors.isDeniedByPolicy(failure) || probe.isPartita()) {
                throw failure;
            }
        }
    }

    /** Tags have no conditional write. A client whose copy was overtaken writes the later record, so the last copy is right. */
    private void converge(TableDescription table) {
        long written = 0;
        for (int looks = 1; looks <= LOOKS_FOR_THE_COPY; looks++) {
            Map<String, String> shown = tags.shown(table.tableArn());
            Revision latest = items.read(table);
            if (latest == null) {
                return;
            }
            Map<String, String> wanted = SchemaTags.copy(latest.schema(), latest.revision(), SchemaTags.others(shown));
            Map<String, String> own = SchemaTags.own(shown);
            if (own.equals(wanted) && (written == 0 || written == latest.revision())) {

                return;
            } else if (written == latest.revision() && !probe.isPartita()) {
                backoff.pause(looks);
            } else {
                tags.overwrite(table, own, wanted);
                written = latest.revision();
            }
        }
    }

    /** Forgets a table that was dropped or renamed. */
    void discard(TableDescription table) {
        // The table is gone, so a fence of its version would refuse this.
        WritePrecondition.NONE.apply(() -> {
            items.discard(table);
            return table;
        });
    }
}
