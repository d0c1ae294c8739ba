package io.partita.engine.server.transfer;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.backup.Job;
import io.partita.engine.api.backup.Labels;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.objects.Buckets;
import io.partita.engine.server.backup.SourceTables;
import io.partita.engine.server.call.NamedOperation;
import io.partita.engine.server.call.Operation;
import io.partita.engine.server.call.Resources;
import io.partita.engine.server.table.DescriptionWriter;
import io.partita.engine.server.table.TableStates;
import java.time.InstantSource;
import java.util.List;
import java.util.function.LongSupplier;

/** The operations on exports and imports. */
public final class TransferOperations {
    private TransferOperations() {}

    /** Also lets the store run such jobs, if it has an archive in this process. */
    public static List<Operation> of(
            ItemStore store,
            TableStates states,
            Resources resources,
            Buckets buckets,
            InstantSource clock,
            LongSupplier random) {
        try {
            store.archive().serve(Job.Kind.EXPORT, new ExportWork(store.archive(), buckets, resources, clock));
            store.archive().serve(Job.Kind.IMPORT, new ImportWork(buckets, resources));
        } catch (StoreException failure) {
            if (failure.code() != ErrorCode.NOT_SUPPORTED) {
                throw failure;
            }
        }
        SourceTables sources = new SourceTables(states, resources);
        DescriptionWriter tables = new DescriptionWriter(resources, clock);
        Exports exports = new Exports(
                store,
                new TransferJobs(Transfer.EXPORT, store, sources, buckets, clock, new Labels(random)),
                sources,
                tables);
        Imports imports = new Imports(
                store,
                new TransferJobs(Transfer.IMPORT, store, sources, buckets, clock, new Labels(random)),
                buckets,
                tables,
                resources);
        return List.of(
                new NamedOperation("ExportTableToPointInTime", exports::start),
                new NamedOperation("DescribeExport", exports::describe),
                new NamedOperation("ListExports", exports::list),
                new NamedOperation("ImportTable", imports::start),
                new NamedOperation("DescribeImport", imports::describe),
                new NamedOperation("ListImports", imports::list));
    }
}
