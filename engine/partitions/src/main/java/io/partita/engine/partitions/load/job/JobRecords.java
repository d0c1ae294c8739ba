package io.partita.engine.partitions.load.job;

import io.partita.engine.api.backup.Job;
import io.partita.engine.api.document.StoredMap;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.expression.Condition;
import io.partita.engine.api.item.Item;
import io.partita.engine.partitions.archive.Document;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The jobs of a database, each with the process that owns it. Safe for any number of threads and processes. */
final class JobRecords {
    private static final String JOBS = "job";

    /** A random number of the owner, and 0 once the job has ended. */
    private static final String OWNER = "owner";

    /** Changes as long as the owner lives. */
    private static final String BEAT = "beat";

    private final OwnTable table;

    JobRecords(OwnTable table) {
        this.table = table;
    }

    record Owned(Job job, long owner, long beat) {}

    static String id(Job.Kind kind, String id) {
        return kind + "/" + id;
    }

    @Nullable
    Job find(Job.Kind kind, String id) {
        Item row = table.get(JOBS, id(kind, id));
        return row == null ? null : OwnTable.decode(row, JobRecords::decode);
    }

    List<Job> all(Job.Kind kind) {
        return table.page(JOBS, id(kind, ""), "", Integer.MAX_VALUE).stream()
                .map(row -> OwnTable.decode(row, JobRecords::decode))
                .toList();
    }

    List<Owned> running() {
        return table.all(JOBS).stream()
                .filter(row -> OwnTable.number(row, OWNER) != 0)
                .map(row -> new Owned(
                        OwnTable.decode(row, JobRecords::decode),
                        OwnTable.number(row, OWNER),
                        OwnTable.number(row, BEAT)))
                .toList();
    }

    /**
     * Stores a job if it still has an owner, and returns whether it had.
     *
     * @param before the owner until now; 0 if the job has to be absent or ended
     */
    boolean put(Job job, long before, long owner, long beat) {
        Condition isOwned = OwnTable.has(OWNER, before);
        return table.put(
                JOBS,
                id(job.kind(), job.id()),
                encode(job).encode(),
                Map.of(OWNER, job.end() == null ? owner : 0, BEAT, beat),
                before == 0 ? new Condition.Or(List.of(OwnTable.ABSENT, isOwned)) : isOwned);
    }

    void delete(Job job, long owner) {
        table.delete(JOBS, id(job.kind(), job.id()), OwnTable.has(OWNER, owner));
    }

    private static Document encode(Job job) {
        Document request = new Document();
        job.request().forEach(request::with);
        Document counts = new Document();
        job.counts().forEach((name, count) -> counts.with(name, count.longValue()));
        Job.End end = job.end();
        return new Document()
                .with("kind", job.kind().name())
                .with("id", job.id())
                .with("started", job.started())
                .with("request", request)
                .with("target", job.target())
                .with("counts", counts)
                .with(
                        "end",
                        end == null
                                ? null
                                : new Document()
                                        .with("time", end.time())
                                        .with(
                                                "failure",
                                                end.failure() == null
                                                        ? null
                                                        : end.failure().name())
                                        .with("message", end.message()));
    }

    private static Job decode(StoredMap document) {
        StoredMap request = document.document("request");
        StoredMap counts = document.document("counts");
        return new Job(
                Job.Kind.valueOf(document.text("kind")),
                document.text("id"),
                Document.time(document, "started"),
                request.entries().keySet().stream().collect(Collectors.toMap(name -> name, request::text)),
                document.has("target") ? Document.definition(document, "target") : null,
                counts.entries().keySet().stream().collect(Collectors.toMap(name -> name, counts::number)),
                document.has("end") ? decodeEnd(document.document("end")) : null);
    }

    private static Job.End decodeEnd(StoredMap end) {
        return new Job.End(
                Document.time(end, "time"),
                end.has("failure") ? ErrorCode.valueOf(end.text("failure")) : null,
                end.text("message"));
    }
}
