package io.partita.engine.server.table;

import io.partita.engine.api.request.OrderEncoding;
import io.partita.engine.api.validation.TableValidation;
import io.partita.engine.server.wire.Attributes;
import io.partita.engine.server.wire.AttributesShape;
import io.partita.engine.server.wire.Constraint;
import io.partita.engine.server.wire.ListShape;
import io.partita.engine.server.wire.Member;
import io.partita.engine.server.wire.Parameters;
import io.partita.engine.server.wire.Shapes;
import io.partita.engine.server.wire.Structure;
import io.partita.engine.server.wire.TableNames;
import java.util.List;

/**
 * The members of requests about tables, with their constraints in the order of the service.
 *
 * <p>Source: <a href="https://docs.aws.amazon.com/amazondynamodb/latest/APIReference/API_CreateTable.html">CreateTable</a>
 * and <a href="https://docs.aws.amazon.com/amazondynamodb/latest/APIReference/API_UpdateTable.html">UpdateTable</a>.
 */
final class TableMembers {
    static final Member<String> TABLE_NAME = tableName("TableName");

    static final Member<String> ATTRIBUTE_NAME =
            Member.of("AttributeName", Shapes.TEXT).notNull();
    static final Member<String> ATTRIBUTE_TYPE =
            Member.of("AttributeType", Shapes.TEXT).notNull().with(Constraint.oneOf("B", "N", "S"));
    static final Member<List<Parameters>> ATTRIBUTE_DEFINITIONS = Member.of(
            "AttributeDefinitions",
            ListShape.of(Structure.element("AttributeDefinition", ATTRIBUTE_NAME, ATTRIBUTE_TYPE)));

    static final Member<String> KEY_ATTRIBUTE = Member.of("AttributeName", Shapes.TEXT)
            .notNull()
            .with(Constraint.minLength(1))
            .with(Constraint.ATTRIBUTE_BYTES);
    static final Member<String> KEY_TYPE =
            Member.of("KeyType", Shapes.TEXT).notNull().with(Constraint.oneOf("HASH", "RANGE"));
    static final Member<List<Parameters>> KEY_SCHEMA = Member.of(
                    "KeySchema", ListShape.of(Structure.element("KeySchemaElement", KEY_ATTRIBUTE, KEY_TYPE)))
            .notNull()
            .with(Constraint.minLength(1))
            .with(Constraint.maxLength(2));

    static final Member<List<Parameters>> GLOBAL_KEY_SCHEMA = Member.of(
                    "KeySchema", ListShape.of(Structure.element("KeySchemaElement", KEY_ATTRIBUTE, KEY_TYPE)))
            .notNull()
            .with(Constraint.minLength(1))
            .with(Constraint.maxLength(2 * TableValidation.MAX_KEY_PARTS));

    static final Member<Long> MAX_READ_UNITS = Member.of("MaxReadRequestUnits", Shapes.LONG);
    static final Member<Long> MAX_WRITE_UNITS = Member.of("MaxWriteRequestUnits", Shapes.LONG);
    static final Member<Parameters> ON_DEMAND =
            Member.of("OnDemandThroughput", Structure.of("OnDemandThroughput", MAX_READ_UNITS, MAX_WRITE_UNITS));

    static final Member<Long> WARM_READ_UNITS = Member.of("ReadUnitsPerSecond", Shapes.LONG);
    static final Member<Long> WARM_WRITE_UNITS = Member.of("WriteUnitsPerSecond", Shapes.LONG);
    static final Member<Parameters> WARM =
            Member.of("WarmThroughput", Structure.of("WarmThroughput", WARM_READ_UNITS, WARM_WRITE_UNITS));

    static final Member<Long> WRITE_UNITS =
            Member.of("WriteCapacityUnits", Shapes.LONG).notNull().with(Constraint.atLeast(1));
    static final Member<Long> READ_UNITS =
            Member.of("ReadCapacityUnits", Shapes.LONG).notNull().with(Constraint.atLeast(1));
    static final Member<Parameters> THROUGHPUT =
            Member.of("ProvisionedThroughput", Structure.of("ProvisionedThroughput", WRITE_UNITS, READ_UNITS));
    static final Member<String> BILLING_MODE =
            Member.of("BillingMode", Shapes.TEXT).with(Constraint.oneOf("PROVISIONED", "PAY_PER_REQUEST"));

    static final Member<String> INDEX_NAME = Member.of("IndexName", Shapes.TEXT)
            .notNull()
            .with(Constraint.NAME_CHARACTERS)
            .with(Constraint.NAME_LENGTH)
            .with(Constraint.maxLength(255));
    static final Member<String> PROJECTION_TYPE =
            Member.of("ProjectionType", Shapes.TEXT).with(Constraint.oneOf("ALL", "INCLUDE", "KEYS_ONLY"));
    static final Member<List<String>> NON_KEY_ATTRIBUTES = Member.of("NonKeyAttributes", ListShape.of(Shapes.TEXT))
            .with(Constraint.minLength(1))
            .with(Constraint.elements(List.of(Constraint.ATTRIBUTE_BYTES, Constraint.minLength(1))));
    static final Member<Parameters> PROJECTION = Member.of(
                    "Projection", Structure.of("Projection", PROJECTION_TYPE, NON_KEY_ATTRIBUTES))
            .notNull();

    static final Member<List<Parameters>> LOCAL_INDEXES = Member.of(
            "LocalSecondaryIndexes",
            ListShape.of(Structure.element("LocalSecondaryIndex", INDEX_NAME, KEY_SCHEMA, PROJECTION)));
    static final Member<List<Parameters>> GLOBAL_INDEXES = Member.of(
            "GlobalSecondaryIndexes",
            ListShape.of(Structure.element(
                    "GlobalSecondaryIndex", INDEX_NAME, GLOBAL_KEY_SCHEMA, PROJECTION, THROUGHPUT, ON_DEMAND, WARM)));

    static final Member<Parameters> CREATE_INDEX = Member.of(
            "Create",
            Structure.of(
                    "CreateGlobalSecondaryIndexAction",
                    PROJECTION,
                    INDEX_NAME,
                    THROUGHPUT,
                    GLOBAL_KEY_SCHEMA,
                    ON_DEMAND,
                    WARM));
    static final Member<Parameters> UPDATE_INDEX = Member.of(
            "Update", Structure.of("UpdateGlobalSecondaryIndexAction", INDEX_NAME, THROUGHPUT, ON_DEMAND, WARM));
    static final Member<Parameters> DELETE_INDEX =
            Member.of("Delete", Structure.of("DeleteGlobalSecondaryIndexAction", INDEX_NAME));
    static final Member<List<Parameters>> INDEX_UPDATES = Member.of(
            "GlobalSecondaryIndexUpdates",
            ListShape.of(Structure.element("GlobalSecondaryIndexUpdate", UPDATE_INDEX, CREATE_INDEX, DELETE_INDEX)));

    static final Member<Boolean> DELETION_PROTECTED = Member.of("DeletionProtectionEnabled", Shapes.FLAG);
    static final Member<String> TABLE_CLASS =
            Member.of("TableClass", Shapes.TEXT).with(Constraint.oneOf("STANDARD", "STANDARD_INFREQUENT_ACCESS"));

    static final Member<Boolean> STREAM_ENABLED =
            Member.of("StreamEnabled", Shapes.FLAG).notNull();
    static final Member<String> STREAM_VIEW = Member.of("StreamViewType", Shapes.TEXT)
            .with(Constraint.oneOf("NEW_IMAGE", "OLD_IMAGE", "NEW_AND_OLD_IMAGES", "KEYS_ONLY"));
    static final Member<Parameters> STREAM =
            Member.of("StreamSpecification", Structure.of("StreamSpecification", STREAM_ENABLED, STREAM_VIEW));

    static final Member<Boolean> ENCRYPTION_ENABLED = Member.of("Enabled", Shapes.FLAG);
    static final Member<Parameters> ENCRYPTION = Member.of(
            "SSESpecification",
            Structure.of(
                    "SSESpecification",
                    ENCRYPTION_ENABLED,
                    Member.unsupported("SSEType"),
                    Member.unsupported("KMSMasterKeyId")));

    static final Member<String> TAG_KEY = Member.of("Key", Shapes.TEXT)
            .notNull()
            .with(Constraint.minLength(1))
            .with(Constraint.maxLength(128));
    static final Member<String> TAG_VALUE =
            Member.of("Value", Shapes.TEXT).notNull().with(Constraint.maxLength(256));
    static final Member<List<Parameters>> TAGS =
            Member.of("Tags", ListShape.of(Structure.element("Tag", TAG_KEY, TAG_VALUE)));

    /** Only Partita's driver sends it. */
    static final Member<Attributes> ORDER = Member.of(OrderEncoding.KEYS_MEMBER, AttributesShape.MEMBER);

    private TableMembers() {}

    /** The name of a table. */
    static Member<String> tableName(String member) {
        return Member.of(member, TableNames.SHAPE)
                .required()
                .with(Constraint.NAME_LENGTH)
                .with(Constraint.TABLE_LENGTH)
                .with(Constraint.TABLE_CHARACTERS);
    }
}
