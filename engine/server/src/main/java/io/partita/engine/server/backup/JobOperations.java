package io.partita.engine.server.backup;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.backup.Job;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.system.TemporarySchema;
import io.partita.engine.server.call.Answer;
import io.partita.engine.server.call.Call;
import io.partita.engine.server.call.Resources;
import io.partita.engine.server.error.ServiceException;
import io.partita.engine.server.wire.Attributes;
import io.partita.engine.server.wire.AttributesShape;
import io.partita.engine.server.wire.Member;
import io.partita.engine.server.wire.Parameters;
import io.partita.engine.server.wire.Structure;
import java.io.IOException;
import java.util.List;
import java.util.Map;

/** Partita's own operations on backups. Each has the request of GetItem, with its parameters as the key, and answers with an item. */
record JobOperations(ItemStore store, Resources resources) {
    private static final Member<Attributes> KEY =
            Member.of("Key", AttributesShape.MEMBER).notNull();
    private static final Structure OF_DATABASE = Structure.of("BackupDatabaseInput", KEY);
    private static final Structure VERIFY = Structure.of("VerifyArchiveInput", SourceTables.TABLE_NAME);
    private static final Structure CHECK_DROP = Structure.of("CheckDropInput", SourceTables.TABLE_NAME);
    private static final Structure FOLLOW = Structure.of("FollowJobInput", SourceTables.TABLE_NAME, KEY);

    /** Takes {@code name}, and answers {@code label}, which is empty if there is no table. */
    Answer backUpDatabase(Call call) throws IOException {
        String name = text(call.read(OF_DATABASE), "name");
        call.permission().require("CreateBackup", resources.all());
        store.listTables().stream()
                .filter(table -> TemporarySchema.in(table) == null)
                .forEach(table -> call.permission().require("CreateBackup", resources.table(table)));
        String label = store.backups().create(null, name).stream()
                .map(backup -> backup.id().label())
                .findFirst()
                .orElse("");
        return item(Map.of("label", AttributeValue.of(label)));
    }

    Answer verify(Call call) throws IOException {
        String table = call.read(VERIFY).require(SourceTables.TABLE_NAME);
        call.permission().require("CreateBackup", resources.table(table));
        store.backups().verify(table);
        return Answer.EMPTY;
    }

    /** A failure of the archive is the answer, so that the client does not repeat the request at each node. */
    Answer checkDrop(Call call) throws IOException {
        String table = call.read(CHECK_DROP).require(SourceTables.TABLE_NAME);
        call.permission().require("DeleteTable", resources.table(table));
        try {
            store.backups().checkDrop(table);
            return item(Map.of());
        } catch (StoreException failure) {
            return item(Map.of(
                    "failure",
                    AttributeValue.of(failure.code().name()),
                    "message",
                    AttributeValue.of(String.valueOf(failure.getMessage()))));
        }
    }

    /** Takes {@code kind} and {@code label}. Answers {@code done} and {@code items}, or the code and the message of a failure. */
    Answer follow(Call call) throws IOException {
        Parameters request = call.read(FOLLOW);
        String table = request.require(SourceTables.TABLE_NAME);
        String kind = text(request, "kind");
        if (!List.of("BACKUP", "RESTORE", "VERIFY").contains(kind)) {
            throw ServiceException.validation("The kind of a job is BACKUP, RESTORE or VERIFY");
        }
        String label = text(request, "label");
        call.permission().require("DescribeTable", resources.table(table));
        Job job = store.archive().job(Job.Kind.valueOf(kind), kind.equals("BACKUP") ? label : table);
        if (job == null) {
            throw ServiceException.notFound();
        }
        Job.End end = job.end();
        return item(
                end != null && end.failure() != null
                        ? Map.of(
                                "failure",
                                AttributeValue.of(end.failure().name()),
                                "message",
                                AttributeValue.of(end.message()))
                        : Map.of(
                                "done",
                                AttributeValue.of(end != null),
                                "items",
                                AttributeValue.of(job.count(Job.ITEMS))));
    }

    private static String text(Parameters request, String name) {
        if (request.require(KEY).checked().get(name) instanceof AttributeValue.StringValue text
                && text.value().length() <= 255) {
            return text.value();
        }
        throw ServiceException.validation("Key needs the attribute " + name + ", a string of up to 255 characters");
    }

    private static Answer item(Map<String, AttributeValue> attributes) {
        return Answer.of(Item.of(attributes));
    }
}
