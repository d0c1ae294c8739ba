package io.partita.engine.server.table;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.request.TableUpdate;
import io.partita.engine.api.stream.StreamId;
import io.partita.engine.api.table.SchemaAttempts;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.api.table.TableDescription;
import io.partita.engine.api.validation.TableValidation;
import io.partita.engine.server.call.Answer;
import io.partita.engine.server.call.Call;
import io.partita.engine.server.call.Operation;
import io.partita.engine.server.call.Permission;
import io.partita.engine.server.call.Resources;
import io.partita.engine.server.wire.Member;
import io.partita.engine.server.wire.Parameters;
import io.partita.engine.server.wire.Structure;
import java.io.IOException;
import java.util.function.Function;
import java.util.stream.Stream;

/** Gives a table another name. The protocol does not know it. */
public final class RenameTable implements Operation {
    private static final Member<String> SOURCE = TableMembers.tableName("SourceTableName");
    private static final Member<String> TARGET = TableMembers.tableName("TargetTableName");
    private static final Structure REQUEST = Structure.of("RenameTableInput", SOURCE, TARGET);

    private final ItemStore store;
    private final TableStates states;
    private final DescriptionWriter writer;
    private final Resources resources;

    RenameTable(ItemStore store, TableStates states, DescriptionWriter writer, Resources resources) {
        this.store = store;
        this.states = states;
        this.writer = writer;
        this.resources = resources;
    }

    @Override
    public String name() {
        return "RenameTable";
    }

    @Override
    public Answer answer(Call call) throws IOException {
        Parameters request = call.read(REQUEST);
        String source = request.require(SOURCE);
        String target = request.require(TARGET);
        TableDescription renamed = SchemaAttempts.repeat(() -> rename(
                call,
                source,
                target,
                now -> new TableUpdate.Alter(
                        source,
                        target,
                        now.definition().schema(),
                        null,
                        now.schemaStatus().version())));
        return writer.answer("TableDescription", renamed);
    }

    /**
     * Needs the rights to drop the one table and create the other, and must give the caller no new access.
     *
     * @param change makes the update that renames the table
     */
    TableDescription rename(Call call, String source, String target, Function<TableDescription, TableUpdate> change) {
        Stream.of(source, target).forEach(TableValidation::checkTableName);
        call.permission().require("DeleteTable", resources.table(source));
        call.permission().require("CreateTable", resources.table(target));
        call.permission().checkRenaming(resources.table(source), resources.table(target));
        return states.update(source, () -> {
            TableDescription now = store.describeTable(source);
            checkParts(store, resources, call.permission(), now.definition(), target);
            return store.updateTable(change.apply(now));
        });
    }

    /** Refuses a name under which the caller could read more of the indexes or streams of a table. */
    public static void checkParts(
            ItemStore store, Resources resources, Permission permission, TableDefinition table, String target) {
        String source = table.name();
        table.indexes()
                .forEach(index -> permission.checkRenaming(
                        resources.index(source, index.name()), resources.index(target, index.name())));
        for (StreamId stream : store.streams().list(source)) {
            permission.checkRenaming(resources.stream(stream), resources.stream(new StreamId(target, stream.label())));
        }
    }
}
