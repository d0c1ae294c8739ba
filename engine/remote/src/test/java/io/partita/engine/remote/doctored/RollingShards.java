package io.partita.engine.remote.doctored;

import io.partita.engine.remote.doctored.DoctoredEndpoint.Request;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The shards of a stream at Amazon: they have empty pages before records, close, are listed late and expire, and so do their iterators.
 * The test adds the shards and their records, for a table whose key is the number {@code id}. Time is counted in requests.
 */
public final class RollingShards implements Behaviour {
    private final Map<String, Shard> shards = new LinkedHashMap<>();
    private final Map<String, Integer> requests = new HashMap<>();
    private int iteratorGeneration;

    /** A page with the insertion of one row, or an empty one for the id 0. */
    private record Page(int id, Instant time) {}

    /** One shard. The ids of its rows are their sequence numbers, so they have to ascend. */
    public final class Shard {
        private final String id;
        private final @Nullable String parent;
        private final List<Page> pages = new CopyOnWriteArrayList<>();
        private volatile boolean isClosed;
        private int hiddenDescriptions;

        private Shard(String id, @Nullable String parent) {
            this.id = id;
            this.parent = parent;
        }

        public Shard emptyPages(int count) {
            pages.addAll(Collections.nCopies(count, new Page(0, Instant.EPOCH)));
            return this;
        }

        public Shard insert(int row) {
            return insert(row, Instant.now());
        }

        public Shard insert(int row, Instant time) {
            pages.add(new Page(row, time));
            return this;
        }

        /** Closes this shard and opens a child, which so many descriptions do not list. */
        public Shard rollOver(String child, int descriptions) {
            synchronized (RollingShards.this) {
                isClosed = true;
                Shard next = new Shard(child, id);
                next.hiddenDescriptions = descriptions;
                shards.put(child, next);
                return next;
            }
        }

        private String json() {
            return "{\"ShardId\":\"%s\",%s\"SequenceNumberRange\":{\"StartingSequenceNumber\":\"0\"%s}}"
                    .formatted(
                            id,
                            parent == null ? "" : "\"ParentShardId\":\"" + parent + "\",",
                            isClosed ? ",\"EndingSequenceNumber\":\"999999\"" : "");
        }
    }

    public synchronized Shard open(String id) {
        return shards.computeIfAbsent(id, absent -> new Shard(id, null));
    }

    public synchronized void expire(String... ids) {
        shards.keySet().removeAll(Set.of(ids));
    }

    public synchronized void expireIterators() {
        iteratorGeneration++;
    }

    /** How often an operation was requested. */
    public synchronized int requests(String operation) {
        return requests.getOrDefault(operation, 0);
    }

    @Override
    public synchronized Answer answer(Request request, Function<Request, Answer> service) {
        requests.merge(request.operation(), 1, Integer::sum);
        return switch (request.operation()) {
            case "DescribeStream" ->
                Answer.json(service.apply(request).body().replaceFirst("\"Shards\":\\[.*]", listing()));
            case "GetShardIterator" -> iterator(request);
            case "GetRecords" -> page(member(request, "ShardIterator").split("/", -1));
            default -> service.apply(request);
        };
    }

    private String listing() {
        return shards.values().stream()
                .filter(shard -> shard.hiddenDescriptions-- <= 0)
                .map(Shard::json)
                .collect(Collectors.joining(",", "\"Shards\":[", "]"));
    }

    private Answer iterator(Request request) {
        Shard shard = shards.get(member(request, "ShardId"));
        if (shard == null) {
            return Answer.error(400, "ResourceNotFoundException");
        }
        int page = switch (member(request, "ShardIteratorType")) {
            case "TRIM_HORIZON" -> 0;
            case "LATEST" -> shard.pages.size();
            default ->
                1
                        + shard.pages.stream()
                                .map(Page::id)
                                .toList()
                                .indexOf(Integer.valueOf(member(request, "SequenceNumber")));
        };
        return Answer.json("{\"ShardIterator\":" + at(shard, page) + "}");
    }

    private String at(Shard shard, int page) {
        return "\"" + shard.id + "/" + page + "/" + iteratorGeneration + "\"";
    }

    private Answer page(String[] iterator) {
        Shard shard = shards.get(iterator[0]);
        int number = Integer.parseInt(iterator[1]);
        if (Integer.parseInt(iterator[2]) != iteratorGeneration) {
            return Answer.error(400, "ExpiredIteratorException");
        } else if (shard == null) {
            return Answer.error(400, "ResourceNotFoundException");
        } else if (number == shard.pages.size()) {
            return records("", shard.isClosed ? "null" : at(shard, number));
        }
        Page page = shard.pages.get(number);
        String record = """
            {"eventName":"INSERT","dynamodb":{"Keys":{"id":{"N":"%s"}},"SequenceNumber":"%s","ApproximateCreationDateTime":%s}}
            """.formatted(page.id(), page.id(), page.time().getEpochSecond());
        return records(page.id() == 0 ? "" : record, at(shard, number + 1));
    }

    private static Answer records(String records, String next) {
        return Answer.json("{\"Records\":[" + records + "],\"NextShardIterator\":" + next + "}");
    }

    private static String member(Request request, String name) {
        return request.body().replaceFirst("(?s).*\"" + name + "\":\"([^\"]*)\".*", "$1");
    }
}
