package io.partita.shell.source;

import java.util.Locale;

/** What a file holds. */
public enum FileForm {
    CSV,
    /** A JSON object a line; also lists of objects, and objects over several lines. */
    JSONL,
    /** Items whose values name their types, in any of the forms in which AWS writes them. */
    DYNAMODB_JSON,
    PARQUET,
    /** A workbook of Excel, which only an import reads. */
    XLSX;

    /**
     * The form that a file name tells, also behind {@code .gz}.
     *
     * @throws IllegalArgumentException if it tells none
     */
    public static FileForm of(String name) {
        String ending = SourceFile.uncompressedName(name).toLowerCase(Locale.ROOT);
        if (ending.endsWith(".csv") || ending.endsWith(".tsv")) {
            return CSV;
        }
        if (ending.endsWith(".jsonl") || ending.endsWith(".ndjson") || ending.endsWith(".json")) {
            return JSONL;
        }
        if (name.toLowerCase(Locale.ROOT).endsWith(".parquet")) {
            return PARQUET;
        }
        throw new IllegalArgumentException("the name " + name
                + " shows no format that an export writes; end it with .csv, .jsonl or .parquet, or add --format");
    }

    /**
     * The form of a name as it is given on the command line.
     *
     * @throws IllegalArgumentException if there is none
     */
    public static FileForm named(String name) {
        return switch (name.toLowerCase(Locale.ROOT)) {
            case "csv", "tsv" -> CSV;
            case "jsonl", "json", "ndjson" -> JSONL;
            case "dynamodb-json", "dynamodb_json" -> DYNAMODB_JSON;
            case "parquet" -> PARQUET;
            default ->
                throw new IllegalArgumentException(
                        "there is no format \"" + name + "\"; there are csv, jsonl, dynamodb-json and parquet");
        };
    }
}
