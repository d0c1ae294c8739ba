package io.partita.engine.remote.doctored;

import io.partita.engine.remote.doctored.DoctoredEndpoint.Request;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A deleted table is DELETING for some descriptions. Meanwhile it takes writes and keeps its name, but its tags are gone. */
public final class SlowDeletion implements Behaviour {
    private static final Pattern TABLE = Pattern.compile("(?:\"TableName\":\"|:table/)([^\"/]+)");

    private final int descriptions;
    private final Map<String, Integer> deleting = new HashMap<>();

    public SlowDeletion(int descriptions) {
        this.descriptions = descriptions;
    }

    @Override
    public synchronized Answer answer(Request request, Function<Request, Answer> service) {
        Matcher named = TABLE.matcher(request.body());
        String table = named.find() ? named.group(1) : "";
        if (!deleting.containsKey(table)) {
            return request.is("DeleteTable") ? begin(table, service) : service.apply(request);
        }
        return switch (request.operation()) {
            case "DescribeTable" -> describe(table, service);
            case "ListTagsOfResource", "TagResource", "UntagResource" -> Answer.error(400, "ResourceNotFoundException");
            case "CreateTable", "UpdateTable", "DeleteTable" -> Answer.error(400, "ResourceInUseException");
            default -> service.apply(request);
        };
    }

    private Answer begin(String table, Function<Request, Answer> service) {
        Answer described = service.apply(of("DescribeTable", table));
        if (described.status() != 200) {
            return described;
        }
        deleting.put(table, descriptions);
        return Answer.json(asDeleting(described).replaceFirst("\"Table\"", "\"TableDescription\""));
    }

    private Answer describe(String table, Function<Request, Answer> service) {
        Answer shown = Answer.json(asDeleting(service.apply(of("DescribeTable", table))));
        if (deleting.merge(table, -1, Integer::sum) == 0) {
            deleting.remove(table);
            Answer unused = service.apply(of("DeleteTable", table));
        }
        return shown;
    }

    private static String asDeleting(Answer described) {
        return described.body().replaceFirst("TableStatus\":\"\\w+", "TableStatus\":\"DELETING");
    }

    private static Request of(String operation, String table) {
        return new Request("DynamoDB_20120810." + operation, "{\"TableName\":\"" + table + "\"}");
    }
}
