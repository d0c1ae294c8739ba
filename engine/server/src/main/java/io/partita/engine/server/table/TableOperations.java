package io.partita.engine.server.table;

import io.partita.engine.api.ItemStore;
import io.partita.engine.server.call.Operation;
import io.partita.engine.server.call.Resources;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** The operations on tables. */
public final class TableOperations {
    private TableOperations() {}

    public static List<Operation> of(ItemStore store, TableStates states, Resources resources, InstantSource clock) {
        DescriptionWriter writer = new DescriptionWriter(resources, clock);
        Tags tags = new Tags(store, resources);
        List<Operation> operations = new ArrayList<>(new PolicyOperations(store, resources).operations());
        Collections.addAll(
                operations,
                new CreateTable(store.catalogWatch(), states, writer, resources),
                new DescribeTable(store, states, writer, resources),
                new UpdateTable(store, states, writer, resources),
                new DeleteTable(states, writer, resources),
                new ListTables(states, resources),
                new TagResource(tags),
                new UntagResource(tags),
                new ListTagsOfResource(tags),
                new DescribeTimeToLive(store, states, resources),
                new UpdateTimeToLive(store, states, resources, clock),
                new DescribeLimits(resources),
                new DescribeEndpoints(resources));
        return operations;
    }

    /** Those that the protocol does not know. */
    public static List<Operation> own(ItemStore store, TableStates states, Resources resources, InstantSource clock) {
        DescriptionWriter writer = new DescriptionWriter(resources, clock);
        RenameTable renames = new RenameTable(store, states, writer, resources);
        List<Operation> operations = new ArrayList<>(new RegionOperations(store, resources).operations());
        Collections.addAll(
                operations,
                new TruncateTable(store, states, writer, resources),
                new DetachMirror(store, states, writer, resources, false),
                new DetachMirror(store, states, writer, resources, true),
                renames,
                new DescribeSchema(store, resources),
                new AlterSchema(store, renames, resources, false),
                new AlterSchema(store, renames, resources, true));
        return operations;
    }
}
