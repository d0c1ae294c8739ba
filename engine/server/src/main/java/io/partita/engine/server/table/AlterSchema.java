package io.partita.engine.server.table;

import static io.partita.engine.server.table.TableMembers.TABLE_NAME;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.OldestPeer;
import io.partita.engine.api.document.StoredMap;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.AttributeValue.NumberValue;
import io.partita.engine.api.item.AttributeValue.StringValue;
import io.partita.engine.api.request.TableUpdate;
import io.partita.engine.api.table.Conversion;
import io.partita.engine.api.table.SchemaEncoding;
import io.partita.engine.api.table.TableDescription;
import io.partita.engine.api.table.TableSchema;
import io.partita.engine.api.validation.TableValidation;
import io.partita.engine.server.call.Answer;
import io.partita.engine.server.call.Call;
import io.partita.engine.server.call.Operation;
import io.partita.engine.server.call.Permission;
import io.partita.engine.server.call.Resources;
import io.partita.engine.server.error.ServiceException;
import io.partita.engine.server.policy.Access;
import io.partita.engine.server.policy.Action;
import io.partita.engine.server.policy.Grant;
import io.partita.engine.server.wire.Attributes;
import io.partita.engine.server.wire.AttributesShape;
import io.partita.engine.server.wire.Member;
import io.partita.engine.server.wire.Parameters;
import io.partita.engine.server.wire.Structure;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * Replaces the schema record of a table by compare-and-set. The protocol does not know it. The request has the shape of
 * PutItem. Its item has the {@code schema}, the {@code version} that the caller has read, and a {@code name} if the table
 * gets a new one. The caller needs the right to tag the table, as at Amazon.
 *
 * <p>ConvertItems is the same with a {@code conversion}.
 */
final class AlterSchema implements Operation {

    private static final Member<Attributes> ITEM =
            Member.of("Item", AttributesShape.MEMBER).notNull();
    private static final Structure REQUEST = Structure.of("AlterSchemaInput", TABLE_NAME, ITEM);

    /** The limits of tags, which show the options. */
    private static final int MAX_OPTION_NAME = 128;

    private static final int MAX_OPTION_VALUE = 256;

    private final ItemStore store;
    private final RenameTable renames;
    private final Resources resources;
    private final boolean converts;

    AlterSchema(ItemStore store, RenameTable renames, Resources resources, boolean converts) {
        this.converts = converts;
        this.store = store;
        this.renames = renames;
        this.resources = resources;
    }

    @Override
    public String name() {
        return converts ? "ConvertItems" : "AlterSchema";
    }

    @Override
    public Answer answer(Call call) throws IOException {
        Parameters request = call.read(REQUEST);
        String table = request.require(TABLE_NAME);
        Map<String, AttributeValue> item = request.require(ITEM).checked();
        TableUpdate.Alter alter = new TableUpdate.Alter(
                table, newName(item, table), schema(item), null, version(item), converts ? conversion(item) : null);
        call.permission().require("TagResource", resources.table(table));
        if (alter.schema().isInCommit()) {
            refuseNewMark(table, alter.schema());
        }
        if (alter.conversion() != null) {
            requireRights(call.permission(), table, alter.conversion());
        }
        if (alter.name().equals(table)) {
            store.updateTable(checked(alter, store.describeTable(table)));
        } else {
            call.permission().require("TagResource", resources.table(alter.name()));
            renames.rename(call, table, alter.name(), now -> checked(alter, now));
        }
        return Answer.EMPTY;
    }

    /** Only a driver of 0.5.0 sets the mark of a commit, after which the engine would drop, rename and write the table as a journal says. */
    private void refuseNewMark(String table, TableSchema marked) {
        if (!Objects.equals(
                marked.journal(),
                store.describeTable(table).definition().schema().journal())) {
            throw new StoreException(
                    ErrorCode.NOT_SUPPORTED,
                    "This driver is older than release " + OldestPeer.RELEASE
                            + ", and the server does not take its commit; upgrade the driver to " + OldestPeer.RELEASE
                            + " or later");
        }
    }

    /** A conversion needs what a rewrite of all items and indexes would need. */
    private void requireRights(Permission permission, String table, Conversion conversion) {
        String resource = resources.table(table);
        if (Stream.of(Action.SCAN, Action.UPDATE_ITEM)
                .anyMatch(action -> permission.grant(Access.of(action, resource)) != Grant.ALL_ITEMS)) {
            throw new StoreException(
                    ErrorCode.ACCESS_DENIED,
                    "A conversion of " + table + " needs Scan and UpdateItem on all of its items and attributes");
        } else if (store.definition(table).indexes().stream()
                .anyMatch(index -> !conversion.apply(index).equals(index))) {
            permission.require("UpdateTable", resource);
        }
    }

    private static Conversion conversion(Map<String, AttributeValue> item) {
        try {
            return Conversion.decode(new StoredMap(item).document("conversion"));
        } catch (IllegalArgumentException malformed) {
            throw ServiceException.validation("The conversion is invalid: " + malformed.getMessage());
        }
    }

    private static TableUpdate checked(TableUpdate.Alter alter, TableDescription now) {
        Tags.checkCount(DescribeSchema.withRecord(now)
                .definition()
                .withSchema(alter.schema())
                .tags());
        return alter;
    }

    private static String newName(Map<String, AttributeValue> item, String table) {
        if (!(item.getOrDefault("name", AttributeValue.of(table)) instanceof StringValue name)
                || name.value().isEmpty()) {
            throw ServiceException.validation("The new name of the table must be a string that is not empty");
        }
        if (!name.value().equals(table)) {
            TableValidation.checkTableName(name.value());
        }
        return name.value();
    }

    private static long version(Map<String, AttributeValue> item) {
        if (item.get("version") instanceof NumberValue number
                && number.value().compareTo(BigDecimal.valueOf(number.value().longValue())) == 0) {
            return number.value().longValue();
        }
        throw ServiceException.validation("The item needs the version that DescribeSchema has reported");
    }

    private static TableSchema schema(Map<String, AttributeValue> item) {
        TableSchema schema;
        try {
            schema = SchemaEncoding.decode(item.get("schema"));
        } catch (StoreException malformed) {
            throw ServiceException.validation(String.valueOf(malformed.getMessage()));
        }
        TableValidation.check(schema);
        checkOptions(schema);
        return schema;
    }

    static void checkOptions(TableSchema schema) {
        schema.options().forEach((name, value) -> {
            if (name.length() > MAX_OPTION_NAME || value.length() > MAX_OPTION_VALUE) {
                throw ServiceException.validation("The name of an option has at most " + MAX_OPTION_NAME
                        + " characters, and its value at most " + MAX_OPTION_VALUE);
            }
        });
    }
}
