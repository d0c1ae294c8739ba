package io.partita.tck.sql.endpoint;

import io.partita.engine.remote.doctored.Answer;
import io.partita.engine.remote.doctored.DoctoredEndpoint;
import io.partita.engine.remote.doctored.DoctoredEndpoint.Request;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import software.amazon.awssdk.protocols.jsoncore.JsonNode;

/**
 * Adds the global index "multi" to every table of an endpoint, and answers it from scans of the table. A query has to
 * name the whole partition key and a leading part of the sort key, all but its last attribute by equality, and must not
 * filter by them. The attributes are strings; the table's key is "id".
 */
record MultiAttributeIndex(DoctoredEndpoint endpoint, List<String> partitions, List<String> sorts) {
    private static final Pattern NAME = Pattern.compile("(#\\w+)(=?)");

    Answer answer(Request request) {
        if (request.is("DescribeTable")) {
            return described(endpoint.forward(request));
        }
        return request.body().contains("\"multi\"") ? read(parse(request.body())) : endpoint.forward(request);
    }

    private List<String> attributes() {
        return Stream.concat(partitions.stream(), sorts.stream()).toList();
    }

    private static Map<String, JsonNode> parse(String json) {
        return JsonNode.parser().parse(json).asObject();
    }

    private String each(UnaryOperator<String> more) {
        return attributes().stream()
                .map(name -> "{\"AttributeName\":\"" + name + "\"," + more.apply(name) + "}")
                .collect(Collectors.joining(","));
    }

    private Answer described(Answer real) {
        String key = each(name -> "\"KeyType\":\"" + (partitions.contains(name) ? "HASH" : "RANGE") + '"');
        String definitions = "\"AttributeDefinitions\":[";
        return real.status() != 200
                ? real
                : Answer.json(real.body()
                        .replace(
                                definitions,
                                "\"GlobalSecondaryIndexes\":[{\"IndexName\":\"multi\",\"Projection\":{\"ProjectionType\":\"ALL\"},\"KeySchema\":["
                                        + key + "]}]," + definitions + each(name -> "\"AttributeType\":\"S\"") + ","));
    }

    private Answer read(Map<String, JsonNode> request) {
        Map<String, JsonNode> names = request.containsKey("ExpressionAttributeNames")
                ? request.get("ExpressionAttributeNames").asObject()
                : Map.of();
        List<String> conditions = new ArrayList<>();
        for (String part : List.of("KeyConditionExpression", "FilterExpression")) {
            conditions.add(request.containsKey(part) ? request.get(part).asString() : "attribute_exists(id)");
        }
        if (request.containsKey("KeyConditionExpression") && !isAllowed(conditions.get(0), conditions.get(1), names)) {
            return Answer.error(400, "ValidationException");
        }
        attributes().forEach(name -> conditions.add("attribute_exists(" + name + ")"));
        String filter = NAME.matcher("(" + String.join(") AND (", conditions) + ")")
                .replaceAll(name -> names.get(name.group(1)).asString() + name.group(2));
        String scan = "{\"TableName\":" + request.get("TableName") + ",\"FilterExpression\":\"" + filter
                + "\",\"ExpressionAttributeValues\":" + request.get("ExpressionAttributeValues") + "}";
        List<JsonNode> items = new ArrayList<>(parse(endpoint.forward(new Request("DynamoDB_20120810.Scan", scan))
                        .body())
                .get("Items")
                .asArray());
        Comparator<JsonNode> ascending = Comparator.comparing((JsonNode entry) -> sorts.stream()
                        .map(name ->
                                entry.asObject().get(name).asObject().get("S").asString())
                        .collect(Collectors.joining("\0")))
                .thenComparing(entry -> entry.asObject().get("id").toString());
        Comparator<JsonNode> order = request.containsKey("ScanIndexForward")
                        && !request.get("ScanIndexForward").asBoolean()
                ? ascending.reversed()
                : ascending;
        items.sort(order);
        JsonNode start = request.get("ExclusiveStartKey");
        int from = start == null
                ? 0
                : (int) items.stream()
                        .filter(entry -> order.compare(entry, start) <= 0)
                        .count();
        int to = Math.min(
                items.size(),
                from
                        + (request.containsKey("Limit")
                                ? Integer.parseInt(request.get("Limit").asNumber())
                                : 20));
        return Answer.json("{\"Items\":" + items.subList(from, to) + ",\"Count\":" + (to - from) + ",\"ScannedCount\":"
                + (to - from) + (to < items.size() ? ",\"LastEvaluatedKey\":" + items.get(to - 1) : "") + "}");
    }

    private boolean isAllowed(String condition, String filter, Map<String, JsonNode> names) {
        List<MatchResult> terms = NAME.matcher(condition).results().toList();
        return terms.size() >= partitions.size()
                && terms.stream()
                        .map(term -> names.get(term.group(1)).asString())
                        .toList()
                        .equals(attributes().subList(0, terms.size()))
                && terms.stream()
                        .limit(Math.max(partitions.size(), terms.size() - 1))
                        .allMatch(term -> term.group(2).equals("="))
                && NAME.matcher(filter)
                        .results()
                        .noneMatch(term ->
                                attributes().contains(names.get(term.group(1)).asString()));
    }
}
