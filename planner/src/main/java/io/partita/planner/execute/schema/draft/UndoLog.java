package io.partita.planner.execute.schema.draft;

import io.partita.engine.api.item.PrimaryKey;
import io.partita.planner.execute.access.KeyValues;
import io.partita.planner.execute.access.RowLog;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The rows of a draft as they were before each of its writes. It also says which rows the commit has to write. For one thread. */
final class UndoLog {

    private final Scratch scratch;
    private final List<Step> steps = new ArrayList<>();
    private @Nullable RowLog log;
    private long end;

    private record Step(DraftRows rows, long position) {}

    UndoLog(Scratch scratch) {
        this.scratch = scratch;
    }

    int size() {
        return steps.size();
    }

    void add(DraftRows rows, List<RowLog.Image> before) {
        log = log == null ? new RowLog(scratch.store(), scratch.create(RowLog.KEY, List.of())) : log;
        long position = end;
        end = log.write(position, before);
        steps.add(new Step(rows, position));
    }

    /** Takes back the writes after the first so many. */
    void undoAfter(int size) {
        while (steps.size() > size) {
            Step last = steps.get(steps.size() - 1);

            log.read(last.position(), last.rows()::restore);
            steps.remove(steps.size() - 1);
        }
    }

    /** Passes on the keys that were written among some rows, or among those that they were converted from. A key may come several times. */
    void forEachKeys(DraftRows rows, Consumer<List<PrimaryKey>> action) {
        steps.stream()
                .filter(step -> step.rows().lineage().equals(rows.lineage()))
                .forEach(step -> log.read(
                        step.position(),
                        images -> action.accept(images.stream()
                                .map(image -> KeyValues.of(rows.key(), image.item()))
                                .toList())));
    }
}
