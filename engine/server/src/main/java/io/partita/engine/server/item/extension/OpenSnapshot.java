package io.partita.engine.server.item.extension;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.request.Snapshot;
import io.partita.engine.api.request.SnapshotRequest;
import io.partita.engine.server.call.Answer;
import io.partita.engine.server.call.Call;
import io.partita.engine.server.call.Operation;
import io.partita.engine.server.call.Resources;
import io.partita.engine.server.call.TagsAnswer;
import io.partita.engine.server.error.ErrorType;
import io.partita.engine.server.error.ServiceException;
import io.partita.engine.server.wire.Constraint;
import io.partita.engine.server.wire.ListShape;
import io.partita.engine.server.wire.Member;
import io.partita.engine.server.wire.Parameters;
import io.partita.engine.server.wire.Shapes;
import io.partita.engine.server.wire.Structure;
import io.partita.engine.server.wire.TableNames;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Opens a snapshot, and answers with its id in the shape of an answer to ListTagsOfResource. That shows no item: each read in the snapshot is
 * checked as any other. The caller must be allowed to describe each table that it names, and otherwise at least one.
 */
public final class OpenSnapshot implements Operation {

    /** A client that has died holds its snapshots for this long. */
    private static final Duration LEASE = Duration.ofMinutes(1);

    private static final int MOST_TABLES = 1_000;

    private static final Member<String> NAME =
            Member.of("TableName", TableNames.SHAPE).notNull();
    private static final Member<List<String>> INDEXES = Member.of("IndexNames", ListShape.of(Shapes.TEXT));

    /** All tables if it is left out. */
    private static final Member<List<Parameters>> TABLES = Member.of(
                    "Tables", ListShape.of(Structure.element("SnapshotTable", NAME, INDEXES)))
            .with(Constraint.maxLength(MOST_TABLES));

    private static final Member<Long> MAX_AGE =
            Member.of("MaxAgeSeconds", Shapes.INTEGER).notNull().with(Constraint.atLeast(1));
    private static final Structure REQUEST = Structure.of("OpenSnapshotInput", TABLES, MAX_AGE);

    private final ItemStore store;
    private final Resources resources;

    public OpenSnapshot(ItemStore store, Resources resources) {
        this.store = store;
        this.resources = resources;
    }

    @Override
    public String name() {
        return "OpenSnapshot";
    }

    @Override
    public Answer answer(Call call) throws IOException {
        Parameters request = call.read(REQUEST);
        List<Parameters> tables = request.get(TABLES);
        Map<String, Set<String>> indexes = new HashMap<>();
        if (tables == null) {
            requireAny(call);
        } else {
            for (Parameters table : tables) {
                require(call, table.require(NAME));
                indexes.computeIfAbsent(table.require(NAME), name -> new HashSet<>())
                        .addAll(table.get(INDEXES, List.of()));
            }
        }
        Snapshot snapshot = store.openSnapshot(new SnapshotRequest(
                tables == null ? null : indexes, Duration.ofSeconds(request.require(MAX_AGE)), LEASE));
        // Clients take the first tag for the id, and tags are sorted by name.
        Map<String, String> tags = new HashMap<>(Map.of("Snapshot", snapshot.id()));
        Set<Long> layouts = snapshot.layouts();
        if (layouts != null) {
            tags.put(
                    "TableLayouts",
                    layouts.stream().sorted().map(Long::toHexString).collect(Collectors.joining(" ")));
        }
        return new TagsAnswer(tags);
    }

    private void require(Call call, String table) {
        call.permission().require("DescribeTable", resources.of(table, null));
    }

    /** The refusal names no table, because the caller may not know of them. */
    private void requireAny(Call call) {
        List<String> tables = store.listTables();
        if (!tables.isEmpty() && tables.stream().noneMatch(table -> mayDescribe(call, table))) {
            throw new ServiceException(
                    ErrorType.ACCESS_DENIED, "A snapshot needs dynamodb:DescribeTable on at least one table");
        }
    }

    private boolean mayDescribe(Call call, String table) {
        try {
            require(call, table);
            return true;
        } catch (ServiceException denied) {
            return false;
        }
    }
}
