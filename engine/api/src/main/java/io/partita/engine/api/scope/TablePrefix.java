package io.partita.engine.api.scope;

import io.partita.engine.api.draft.DraftRequest;
import io.partita.engine.api.draft.Publication;
import io.partita.engine.api.lock.Lock;
import io.partita.engine.api.request.GetRequest;
import io.partita.engine.api.request.QueryRequest;
import io.partita.engine.api.request.RangeReads;
import io.partita.engine.api.request.ScanRequest;
import io.partita.engine.api.request.SnapshotRequest;
import io.partita.engine.api.request.TableUpdate;
import io.partita.engine.api.request.TransactWriteRequest;
import io.partita.engine.api.request.WriteRequest;
import io.partita.engine.api.table.ColumnDefault;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.api.table.TableDescription;
import io.partita.engine.api.table.TableSchema;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Translates between the names that a client uses and the names in the store. */
public record TablePrefix(String text) {
    /** The option of a table whose schema names other tables and sequences without this prefix. */
    public static final String OPTION = "partita.prefix";

    String stored(String name) {
        return text + name;
    }

    boolean covers(String stored) {
        return stored.startsWith(text) && stored.length() > text.length();
    }

    String shown(String stored) {
        return stored.substring(text.length());
    }

    TableDefinition stored(TableDefinition table) {
        return table.withName(stored(table.name())).withSchema(stored(table.schema()));
    }

    TableSchema stored(TableSchema schema) {
        boolean namesOthers = !schema.rules().isEmpty()
                || schema.columns().stream().anyMatch(column -> column.byDefault() instanceof ColumnDefault.Identity);
        Map<String, String> options = new HashMap<>(schema.options());
        if (namesOthers) {
            options.putIfAbsent(OPTION, text);
        }
        return schema.withOptions(options);
    }

    TableDefinition shown(TableDefinition table) {
        Map<String, String> options = new HashMap<>(table.schema().options());
        TableDefinition named = table.withName(shown(table.name()));
        return options.remove(OPTION, text) ? named.withSchema(table.schema().withOptions(options)) : named;
    }

    TableDescription shown(TableDescription table) {
        return new TableDescription(
                shown(table.definition()),
                table.status(),
                table.version(),
                table.created(),
                table.size(),
                table.indexes(),
                table.schemaStatus());
    }

    public List<Lock> stored(List<Lock> locks) {
        return locks.stream().map(lock -> lock.on(stored(lock.table()))).toList();
    }

    GetRequest stored(GetRequest read) {
        return new GetRequest(stored(read.table()), read.key(), read.projection(), read.consistent(), read.snapshot());
    }

    QueryRequest stored(QueryRequest read) {
        return new QueryRequest(stored(read.table()), read.index(), read.key(), read.ascending(), read.options());
    }

    ScanRequest stored(ScanRequest read) {
        return read.withTable(stored(read.table()));
    }

    /** A snapshot of all tables stays one, although only those with the prefix can be read in it. */
    SnapshotRequest stored(SnapshotRequest request) {
        if (request.indexes() == null) {
            return request;
        }
        Map<String, Set<String>> indexes = new HashMap<>();
        request.indexes().forEach((table, names) -> indexes.put(stored(table), names));
        return new SnapshotRequest(indexes, request.maxAge(), request.lease());
    }

    WriteRequest stored(WriteRequest write) {
        return write.on(stored(write.table()), write.options());
    }

    WriteRequest shown(WriteRequest write) {
        return write.on(shown(write.table()), write.options());
    }

    TransactWriteRequest stored(TransactWriteRequest request) {
        RangeReads reads = request.reads();
        return new TransactWriteRequest(
                        request.writes().stream().map(this::stored).toList(),
                        request.token(),
                        reads == null
                                ? null
                                : new RangeReads(
                                        reads.snapshot(),
                                        reads.queries().stream()
                                                .map(this::stored)
                                                .toList(),
                                        reads.scans().stream().map(this::stored).toList()))
                .publishing(request.publication() == null ? null : stored(request.publication()));
    }

    private Publication stored(Publication forks) {
        return new Publication(
                forks.draft(),
                forks.tables().stream()
                        .map(table -> new Publication.Replacement(
                                storedIfAny(table.origin()),
                                table.schemaVersion(),
                                storedIfAny(table.fork()),
                                stored(table.name())))
                        .toList());
    }

    DraftRequest stored(DraftRequest request) {
        return new DraftRequest(
                request.step(), request.draft(), storedIfAny(request.source()), storedIfAny(request.fork()));
    }

    TableUpdate stored(TableUpdate update) {
        String table = stored(update.table());
        if (update instanceof TableUpdate.AddIndex add) {
            return new TableUpdate.AddIndex(table, add.index(), add.capacity());
        } else if (update instanceof TableUpdate.DropIndex drop) {
            return new TableUpdate.DropIndex(table, drop.index());
        } else if (update instanceof TableUpdate.AddVectorIndex add) {
            return new TableUpdate.AddVectorIndex(table, add.index());
        } else if (update instanceof TableUpdate.DropVectorIndex drop) {
            return new TableUpdate.DropVectorIndex(table, drop.index());
        } else if (update instanceof TableUpdate.Truncate) {
            return new TableUpdate.Truncate(table);
        } else if (update instanceof TableUpdate.Redefine redefine) {
            return new TableUpdate.Redefine(table, stored(redefine.name()), redefine.columns(), redefine.tags());
        } else if (update instanceof TableUpdate.Alter alter) {
            return stored(alter);
        } else if (update instanceof TableUpdate.WhileEmpty empty) {
            return new TableUpdate.WhileEmpty(
                    stored(empty.alter()),
                    empty.guards() == null ? null : stored(empty.guards()),
                    empty.parents().stream().map(this::stored).toList(),
                    empty.indexes());
        } else if (update instanceof TableUpdate.DetachMirror detach) {
            return new TableUpdate.DetachMirror(table, detach.isForced());
        } else if (update instanceof TableUpdate.AddReplica add) {
            return new TableUpdate.AddReplica(table, add.region());
        } else if (update instanceof TableUpdate.DropReplica drop) {
            return new TableUpdate.DropReplica(table, drop.region());
        }
        return switched(table, update);
    }

    private TableUpdate.Alter stored(TableUpdate.Alter alter) {
        return new TableUpdate.Alter(
                stored(alter.table()),
                stored(alter.name()),
                stored(alter.schema()),
                alter.otherTags(),
                alter.version(),
                alter.conversion());
    }

    private static TableUpdate switched(String table, TableUpdate update) {
        if (update instanceof TableUpdate.Configure configure) {
            return new TableUpdate.Configure(table, configure.settings());
        } else if (update instanceof TableUpdate.SwitchStream stream) {
            return new TableUpdate.SwitchStream(table, stream.view());
        } else if (update instanceof TableUpdate.SwitchTimeToLive expiry) {
            return new TableUpdate.SwitchTimeToLive(table, expiry.attribute(), expiry.isEnabled());
        } else if (update instanceof TableUpdate.ChangeCapacity capacity) {
            return new TableUpdate.ChangeCapacity(table, capacity.change());
        } else if (update instanceof TableUpdate.Scale scale) {
            return new TableUpdate.Scale(table, scale.dimension(), scale.target());
        }
        TableUpdate.SetPolicy policy = (TableUpdate.SetPolicy) update;
        return new TableUpdate.SetPolicy(table, policy.stream(), policy.text(), policy.expected());
    }

    private @Nullable String storedIfAny(@Nullable String name) {
        return name == null ? null : stored(name);
    }
}
