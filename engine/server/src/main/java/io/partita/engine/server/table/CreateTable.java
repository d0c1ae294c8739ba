package io.partita.engine.server.table;

import static io.partita.engine.server.table.TableMembers.ATTRIBUTE_DEFINITIONS;
import static io.partita.engine.server.table.TableMembers.BILLING_MODE;
import static io.partita.engine.server.table.TableMembers.DELETION_PROTECTED;
import static io.partita.engine.server.table.TableMembers.ENCRYPTION;
import static io.partita.engine.server.table.TableMembers.GLOBAL_INDEXES;
import static io.partita.engine.server.table.TableMembers.KEY_SCHEMA;
import static io.partita.engine.server.table.TableMembers.LOCAL_INDEXES;
import static io.partita.engine.server.table.TableMembers.STREAM;
import static io.partita.engine.server.table.TableMembers.TABLE_CLASS;
import static io.partita.engine.server.table.TableMembers.TABLE_NAME;
import static io.partita.engine.server.table.TableMembers.TAGS;
import static io.partita.engine.server.table.TableMembers.THROUGHPUT;

import io.partita.engine.api.system.SystemTable;
import io.partita.engine.api.system.WorkTable;
import io.partita.engine.api.table.CatalogWatch;
import io.partita.engine.api.table.ResourcePolicy;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.server.call.Answer;
import io.partita.engine.server.call.Call;
import io.partita.engine.server.call.Operation;
import io.partita.engine.server.call.Permission;
import io.partita.engine.server.call.Resources;
import io.partita.engine.server.error.ServiceException;
import io.partita.engine.server.policy.Access;
import io.partita.engine.server.policy.Action;
import io.partita.engine.server.policy.Grant;
import io.partita.engine.server.policy.Permissions;
import io.partita.engine.server.wire.Member;
import io.partita.engine.server.wire.Parameters;
import io.partita.engine.server.wire.Shapes;
import io.partita.engine.server.wire.Structure;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Makes a table with its indexes. */
final class CreateTable implements Operation {
    static final Member<List<Parameters>> DEFINITIONS = ATTRIBUTE_DEFINITIONS.notNull();
    private static final Member<String> POLICY = Member.of("ResourcePolicy", Shapes.TEXT);

    static final Structure REQUEST = Structure.of(
            "CreateTableInput",
            DEFINITIONS,
            TABLE_NAME,
            BILLING_MODE,
            THROUGHPUT,
            KEY_SCHEMA,
            LOCAL_INDEXES,
            GLOBAL_INDEXES,
            STREAM,
            ENCRYPTION,
            TABLE_CLASS,
            DELETION_PROTECTED,
            TAGS,
            TableMembers.ON_DEMAND,
            TableMembers.WARM,
            POLICY,
            TableMembers.ORDER,
            VectorIndexMembers.INDEXES,
            Member.unsupported("GlobalTableSourceArn"),
            Member.unsupported("GlobalTableSettingsReplicationMode"));

    private final CatalogWatch catalog;
    private final TableStates states;
    private final DescriptionWriter writer;
    private final Resources resources;

    CreateTable(CatalogWatch catalog, TableStates states, DescriptionWriter writer, Resources resources) {
        this.catalog = catalog;
        this.states = states;
        this.writer = writer;
        this.resources = resources;
    }

    @Override
    public String name() {
        return "CreateTable";
    }

    @Override
    public Answer answer(Call call) throws IOException {
        Parameters request = call.read(REQUEST);
        TableDefinition definition =
                Declaration.ordered(Declaration.table(request, request.require(DEFINITIONS)), request);
        checkSupported(request.get(ENCRYPTION));
        if (!servesRowLocks(definition, call.permission())) {
            call.permission().require(name(), resources.table(definition.name()));
        }
        String policy = request.get(POLICY);
        if (policy != null) {
            call.permission().require("PutResourcePolicy", resources.table(definition.name()));
            call.permission()
                    .checkKeepsPolicyAccess(
                            resources.table(definition.name()),
                            PolicyOperations.checked(policy, resources, definition, ResourcePolicy.OF_TABLE));
            definition = definition.withSettings(
                    definition.settings().withPolicies(Map.of(ResourcePolicy.OF_TABLE, new ResourcePolicy(policy, 1))));
        }
        Permissions user = call.permission().ofUser();
        return writer.answer(
                "TableDescription",
                states.create(
                        user == null
                                ? definition
                                : WorkTable.createdBy(user.principal().userName(), definition)));
    }

    /** A user who may write the table of locks, or another table of its prefix, may create it, exactly as the driver defines it. */
    private boolean servesRowLocks(TableDefinition table, Permission permission) {
        String locks = SystemTable.ROW_LOCKS.tableName();
        return table.name().endsWith(locks)
                && table.equals(SystemTable.ROW_LOCKS.definition().withName(table.name()))
                && !permission.denies(Access.of(Action.CREATE_TABLE, resources.table(table.name())))
                && (permission.grant(Access.of(Action.UPDATE_ITEM, resources.table(table.name()))) == Grant.ALL_ITEMS
                        || catalog.tables().stream()
                                .anyMatch(other -> other.name()
                                                .regionMatches(
                                                        0,
                                                        table.name(),
                                                        0,
                                                        table.name().length() - locks.length())
                                        && permission.allows(
                                                Access.of(Action.UPDATE_ITEM, resources.table(other.name())))));
    }

    /** Refuses what a table cannot have here, rather than to leave it out in silence. */
    static void checkSupported(@Nullable Parameters encryption) {
        if (encryption != null && encryption.get(TableMembers.ENCRYPTION_ENABLED, false)) {
            throw ServiceException.validation(
                    "SSESpecification: encryption with keys of a key service is not supported by this endpoint");
        }
    }
}
