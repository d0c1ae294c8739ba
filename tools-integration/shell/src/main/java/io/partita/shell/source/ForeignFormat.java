package io.partita.shell.source;

import io.partita.shell.json.DynamoValues;
import io.partita.shell.json.JsonItems;
import io.partita.shell.print.JsonText;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Recognises text files whose records the import cannot read, in order to name the format and the way out. */
final class ForeignFormat {
    /** Ends the refusal of a file that is no text. */
    static final String BINARY_FILES =
            ". Unpack an archive first, and save an older workbook or another binary file as .xlsx or CSV UTF-8";

    private static final int MOST_LISTS = 5;
    private static final String TEMPLATE =
            "this is a CloudFormation template, which defines tables but has no items; define the table with CREATE TABLE";
    private static final Pattern ION = Pattern.compile("\\s*(?:\\$ion_1_\\d|\\{\\s*Item\\s*:\\s*\\{)");
    private static final Pattern YAML_TEMPLATE =
            Pattern.compile("(?m)^AWSTemplateFormatVersion:|^ +Type: +['\"]?AWS::");
    private static final Pattern YAML = Pattern.compile("\\s*(?:#|---|\\w+:\\s)");

    private ForeignFormat() {}

    /** Refuses text that is neither JSON nor CSV. */
    static void refuseText(FileSample sample) throws IOException {
        String text = sample.text();
        if (ION.matcher(text).lookingAt()) {
            throw new IOException(
                    "this is Amazon Ion; import the folder that has it, as a file that ends in .ion or .ion.gz");
        } else if (YAML.matcher(text).lookingAt() && YAML_TEMPLATE.matcher(text).find()) {
            throw new IOException(TEMPLATE);
        } else if (text.startsWith("<?xml")) {
            throw new IOException("this is XML; convert it to CSV or JSON lines first");
        }
    }

    /**
     * Checks whether the objects of a file only wrap its records.
     *
     * @return a note if the file is one object that can be either a record or a wrapper
     * @throws IOException if the objects look like wrappers, and none has the key
     */
    static List<String> checkObjects(JsonOutline outline, List<String> keys) throws IOException {
        String advice = outline.isBroken() ? null : advice(outline.first());
        if (advice == null) {
            return List.of();
        } else if (outline.objects().stream()
                .noneMatch(object -> JsonItems.unwrapped(object).keySet().containsAll(keys))) {
            throw new IOException(
                    "no object at the top of the file has the key " + String.join(",", keys) + "; " + advice);
        }
        return outline.objects().size() == 1 ? List.of("the file is read as one record; " + advice) : List.of();
    }

    private static @Nullable String advice(Map<String, Object> object) {
        if (object.containsKey("AWSTemplateFormatVersion") || hasResources(object)) {
            return TEMPLATE;
        } else if ("FeatureCollection".equals(object.get("type"))) {
            return "this is GeoJSON; save its features as records with jq '.features[] | del(.type, .properties) + .properties'";
        } else if (DynamoValues.areTyped(JsonItems.unwrapped(object))) {
            return null;
        }
        List<String> lists = lists(object, List.of()).limit(MOST_LISTS).toList();
        return lists.isEmpty()
                ? null
                : "if the records are in the list " + String.join(" or ", lists)
                        + ", save that list first, for instance with jq '" + lists.get(0) + "'";
    }

    private static boolean hasResources(Map<String, Object> object) {
        return object.get("Resources") instanceof Map<?, ?> resources
                && resources.values().stream()
                        .anyMatch(value -> value instanceof Map<?, ?> resource
                                && String.valueOf(resource.get("Type")).startsWith("AWS::"));
    }

    /** Finds the lists of objects and of lists. */
    private static Stream<String> lists(Object value, List<String> path) {
        if (value instanceof Map<?, ?> object) {
            return object.entrySet().stream()
                    .flatMap(member -> lists(
                            member.getValue(),
                            Stream.concat(path.stream(), Stream.of(String.valueOf(member.getKey())))
                                    .toList()));
        }
        boolean hasRecords = value instanceof List<?> list
                && !list.isEmpty()
                && (list.get(0) instanceof Map || list.get(0) instanceof List);
        return hasRecords ? Stream.of(selector(path)) : Stream.empty();
    }

    /** Writes a path for jq. Names come from the file, so they must not end the quotes of the suggested command. */
    static String selector(List<String> path) {
        return path.stream()
                .map(name ->
                        name.matches("[A-Za-z_]\\w*") ? name : JsonText.of(name).replace("'", "\\u0027"))
                .collect(Collectors.joining(".", ".", ""));
    }
}
