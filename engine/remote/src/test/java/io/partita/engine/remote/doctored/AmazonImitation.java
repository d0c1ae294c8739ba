package io.partita.engine.remote.doctored;

import io.partita.engine.api.ItemStore;
import io.partita.engine.remote.doctored.DoctoredEndpoint.Request;
import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * An endpoint with the delays and permissions of Amazon DynamoDB. Its time is counted in requests: a new table, a new
 * index and new tags take effect after one more request for them.
 */
public final class AmazonImitation implements AutoCloseable {
    private static final Pattern TABLE =
            Pattern.compile("\"TableName\":\"([^\"]+)\"|:table/([^\"/]+)|\"RequestItems\":\\{\"([^\"]+)\"");
    private static final Set<String> ITEM_READS = Set.of("GetItem", "Query", "Scan");

    private final DoctoredEndpoint endpoint = new DoctoredEndpoint();
    private final String address = endpoint.listen();
    private final Set<String> creating = new HashSet<>();
    private final Set<String> indexing = new HashSet<>();
    private final Map<String, Answer> oldTags = new HashMap<>();
    private final Set<String> written = new HashSet<>();
    private final Predicate<String> isAllowed;
    private final boolean readsLag;
    private volatile Function<Request, Answer> service = this::answer;
    private int slowDescriptions;

    /**
     * Starts one without tables.
     *
     * @param isAllowed the tables that the client may use
     * @param readsLag whether the first read of a table after a write finds nothing unless it is consistent
     */
    public AmazonImitation(Predicate<String> isAllowed, boolean readsLag) {
        this.isAllowed = isAllowed;
        this.readsLag = readsLag;
        endpoint.doctor(request -> service.apply(request).asAmazon());
    }

    /** Adds a behaviour, which sees each request before the behaviours that were added earlier. */
    public synchronized AmazonImitation with(Behaviour behaviour) {
        Function<Request, Answer> earlier = service;
        service = request -> behaviour.answer(request, earlier);
        return this;
    }

    public String url() {
        return url(address);
    }

    private static String url(String address) {
        return "jdbc:partita:dynamodb://" + address + "?user=id&password=secret&region=us-east-1";
    }

    /** Its {@code HOST:PORT}. */
    public String address() {
        return address;
    }

    /** A further URL. Its connections share no catalog with the others, like those of another process. */
    public String urlOfAnotherProcess() {
        return url(endpoint.listen());
    }

    /** The tables, whatever the client may see of them. */
    public ItemStore store() {
        return endpoint.store();
    }

    /** Shows the indexes of a table as being built for so many descriptions, as after the request of another client. */
    public synchronized void buildIndexes(String table, int descriptions) {
        indexing.add(table);
        slowDescriptions = descriptions;
    }

    public synchronized boolean isBuilding(String table) {
        return indexing.contains(table);
    }

    private synchronized Answer answer(Request request) {
        List<String> tables = TABLE.matcher(request.body())
                .results()
                .map(found -> Stream.of(found.group(1), found.group(2), found.group(3))
                        .filter(Objects::nonNull)
                        .findFirst()
                        .orElseThrow())
                .toList();
        if (!request.target().startsWith("DynamoDB")) {
            return Answer.error(400, "UnknownOperationException");
        } else if (!tables.stream().allMatch(isAllowed)) {
            return Answer.error(400, "AccessDeniedException");
        }
        String table = tables.isEmpty() ? "" : tables.get(0);
        if (request.is("DescribeTable")) {
            return described(table, endpoint.forward(request));
        } else if (creating.removeAll(tables)) {
            return Answer.error(
                    400,
                    request.is("CreateTable") || request.is("DeleteTable")
                            ? "ResourceInUseException"
                            : "ResourceNotFoundException");
        }
        return switch (request.operation()) {
            case "CreateTable" -> begun(table, creating, request);
            case "UpdateTable" ->
                indexing.contains(table)
                        ? Answer.error(400, "LimitExceededException")
                        : request.body().contains("\"Create\":")
                                ? begun(table, indexing, request)
                                : endpoint.forward(request);
            case "DeleteTable" ->
                indexing.contains(table) ? Answer.error(400, "ResourceInUseException") : deleted(table, request);
            case "TagResource", "UntagResource" -> tagged(table, request);
            case "ListTagsOfResource" ->
                Objects.requireNonNullElseGet(oldTags.remove(table), () -> endpoint.forward(request));
            default -> ofItems(tables, request);
        };
    }

    private Answer begun(String table, Set<String> changes, Request request) {
        Answer answer = endpoint.forward(request);
        if (answer.status() == 200) {
            changes.add(table);
        }
        return shown(table, answer);
    }

    private Answer described(String table, Answer answer) {
        Answer shown = shown(table, answer);
        creating.remove(table);
        if (indexing.contains(table) && --slowDescriptions <= 0) {
            indexing.remove(table);
        }
        return shown;
    }

    private Answer shown(String table, Answer answer) {
        String status = creating.contains(table) ? "TableStatus" : indexing.contains(table) ? "IndexStatus" : null;
        return status == null
                ? answer
                : new Answer(
                        answer.status(),
                        answer.headers(),
                        answer.body().replace(status + "\":\"ACTIVE", status + "\":\"CREATING"),
                        false);
    }

    private Answer deleted(String table, Request request) {
        oldTags.remove(table);
        return endpoint.forward(request);
    }

    private Answer tagged(String table, Request request) {
        if (oldTags.remove(table) != null) {
            return Answer.error(400, "LimitExceededException");
        }
        String resource = request.body().replaceFirst("(?s).*?(\"ResourceArn\":\"[^\"]+\").*", "{$1}");
        oldTags.put(table, endpoint.forward(new Request("DynamoDB_20120810.ListTagsOfResource", resource)));
        return endpoint.forward(request);
    }

    private Answer ofItems(List<String> tables, Request request) {
        if (!ITEM_READS.contains(request.operation())) {
            if (request.operation().matches("(Put|Update|Delete)Item|.*Write.*")) {
                written.addAll(tables);
            }
        } else if (readsLag && !request.body().contains("\"ConsistentRead\":true") && written.removeAll(tables)) {
            return Answer.json(request.is("GetItem") ? "{}" : "{\"Items\":[],\"Count\":0,\"ScannedCount\":0}");
        }
        return endpoint.forward(request);
    }

    @Override
    public void close() throws IOException {
        endpoint.close();
    }
}
