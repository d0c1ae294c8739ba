package io.partita.engine.server.table;

import io.partita.engine.api.billing.CapacityRules;
import io.partita.engine.api.capacity.CapacityChange;
import io.partita.engine.api.capacity.Dimension;
import io.partita.engine.api.capacity.UnitRates;
import io.partita.engine.api.table.IndexDefinition;
import io.partita.engine.api.table.IndexProjection;
import io.partita.engine.api.table.KeySchema;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.api.table.TableSettings;
import io.partita.engine.api.validation.VectorValidation;
import io.partita.engine.server.error.ServiceException;
import io.partita.engine.server.wire.Member;
import io.partita.engine.server.wire.Parameters;
import io.partita.engine.server.wire.Structure;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What a request for a restore changes of the table: which indexes it gets, and how it is paid for. */
public final class RestoreOverrides implements UnaryOperator<TableDefinition> {
    public static final Member<String> TARGET = TableMembers.tableName("TargetTableName");

    private static final String INVALID = "Invalid Request: ";
    private static final Member<String> BILLING = TableMembers.BILLING_MODE.named("BillingModeOverride");
    private static final Member<Parameters> UNITS = TableMembers.THROUGHPUT.named("ProvisionedThroughputOverride");
    private static final Member<List<Parameters>> GLOBAL =
            TableMembers.GLOBAL_INDEXES.named("GlobalSecondaryIndexOverride");
    private static final Member<List<Parameters>> LOCAL =
            TableMembers.LOCAL_INDEXES.named("LocalSecondaryIndexOverride");
    private static final Member<Parameters> MAXIMUM = TableMembers.ON_DEMAND.named("OnDemandThroughputOverride");
    private static final Member<Parameters> ENCRYPTION = TableMembers.ENCRYPTION.named("SSESpecificationOverride");

    private final Parameters request;

    /** @param request of a {@link #structure} */
    public RestoreOverrides(Parameters request) {
        CreateTable.checkSupported(request.get(ENCRYPTION));
        if ("PROVISIONED".equals(request.get(BILLING)) && !request.has(UNITS)) {
            throw ServiceException.validation(
                    INVALID + "Must override ProvisionedThroughput if BillingMode is overridden to PROVISIONED");
        }
        this.request = request;
    }

    /** A request with some members of its own, the target and the overrides. */
    public static Structure structure(String type, Member<?>... own) {
        Stream<Member<?>> shared =
                Stream.of(TARGET, BILLING, UNITS, GLOBAL, LOCAL, ENCRYPTION, MAXIMUM, VectorIndexMembers.OVERRIDE);
        return Structure.of(type, Stream.concat(Stream.of(own), shared).toArray(Member<?>[]::new));
    }

    @Override
    public TableDefinition apply(TableDefinition source) {
        TableSettings settings = source.settings();
        boolean byRequest =
                request.has(BILLING) ? "PAY_PER_REQUEST".equals(request.get(BILLING)) : settings.throughput() == null;
        Parameters units = request.get(UNITS);
        if (byRequest && units != null) {
            throw ServiceException.validation(
                    INVALID + "Cannot override ProvisionedThroughput unless BillingMode is PROVISIONED");
        }
        List<IndexDefinition> indexes =
                new ArrayList<>(chosen(source, IndexDefinition.Scope.LOCAL, request.get(LOCAL)));
        List<IndexDefinition> global = chosen(source, IndexDefinition.Scope.GLOBAL, request.get(GLOBAL));
        indexes.addAll(global);
        TableDefinition table = source.withIndexes(indexes);
        CapacityChange capacity = CapacityChange.NONE.withBilling(!byRequest);
        for (String index : table.capacityHolders()) {
            TableSettings.Throughput old = settings.throughputOf(index);
            capacity = capacity.and(CapacityChange.of(
                    index,
                    byRequest || old == null ? UnitRates.NONE : old.rates(),
                    byRequest ? settings.capacity().maximum(index) : UnitRates.NONE,
                    UnitRates.NONE));
        }
        capacity = capacity.and(CapacityChange.of(
                Dimension.TABLE,
                units == null
                        ? UnitRates.NONE
                        : Declaration.throughput(units, Dimension.TABLE).rates(),
                DeclaredCapacity.maximum(request.get(MAXIMUM), Dimension.TABLE),
                UnitRates.NONE));
        for (Parameters index : request.get(GLOBAL, List.of())) {
            String name = index.require(TableMembers.INDEX_NAME);
            if (index.has(TableMembers.THROUGHPUT)) {
                Declaration.checkIndexBilling(name, index.get(TableMembers.THROUGHPUT), byRequest);
            }
            capacity = capacity.and(DeclaredCapacity.of(index, name));
        }
        for (IndexDefinition index : global) {
            if (!capacity.units().containsKey(index.name())) {
                Declaration.checkIndexBilling(index.name(), null, byRequest);
            }
        }
        TableDefinition restored = table.withSettings(
                        CapacityRules.initial(table.withSettings(TableSettings.DEFAULT), capacity))
                .withVectorIndexes(VectorIndexMembers.chosen(source, request.get(VectorIndexMembers.OVERRIDE)));
        VectorValidation.check(restored);
        return restored;
    }

    /** @param wanted null for all of that scope */
    private static List<IndexDefinition> chosen(
            TableDefinition source, IndexDefinition.Scope scope, @Nullable List<Parameters> wanted) {
        if (wanted == null) {
            return source.indexes().stream()
                    .filter(index -> index.scope() == scope)
                    .toList();
        }
        return wanted.stream()
                .map(index -> {
                    String name = index.require(TableMembers.INDEX_NAME);
                    List<String> key = Declaration.keyOf(index, scope).stream()
                            .map(part -> part.require(TableMembers.KEY_ATTRIBUTE))
                            .toList();
                    IndexProjection projection = Declaration.projection(index.require(TableMembers.PROJECTION));
                    return source.index(name)
                            .filter(known -> known.scope() == scope
                                    && known.projection().equals(projection)
                                    && known.key().attributes().stream()
                                            .map(KeySchema.KeyAttribute::name)
                                            .toList()
                                            .equals(key))
                            .orElseThrow(
                                    () -> ServiceException.validation(
                                            INVALID + "Index " + name
                                                    + " does not match a secondary index that existed in the source table and cannot be created during the restore operation"));
                })
                .toList();
    }
}
