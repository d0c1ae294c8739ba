package io.partita.engine.remote.doctored;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.backup.Job;
import io.partita.engine.api.request.TableUpdate;
import io.partita.engine.api.table.TableSchema;
import io.partita.engine.remote.doctored.DoctoredEndpoint.Request;
import java.util.Map;
import java.util.function.Function;

/**
 * A restored table has no tags, so it shows nothing of the declarations of its source.
 *
 * @param store that of the imitation
 */
public record RestoresWithoutTags(ItemStore store) implements Behaviour {
    @Override
    public Answer answer(Request request, Function<Request, Answer> service) {
        Answer answer = service.apply(request);
        if (request.operation().startsWith("RestoreTable") && answer.status() == 200) {
            String table = request.body().replaceFirst("(?s).*\"TargetTableName\":\"([^\"]+)\".*", "$1");
            long unused = store.backups().await(Job.Kind.RESTORE, table, "", items -> {});
            store.updateTable(new TableUpdate.Alter(
                    table,
                    table,
                    TableSchema.EMPTY,
                    Map.of(),
                    store.describeTable(table).schemaStatus().version()));
        }
        return answer;
    }
}
