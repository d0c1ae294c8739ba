package io.partita.shell;

import io.partita.shell.encoding.EncodingConverter;
import io.partita.shell.source.ColumnType;
import io.partita.shell.source.CsvOptions;
import io.partita.shell.source.DecimalStyle;
import io.partita.shell.source.FileForm;
import io.partita.shell.source.FileReading;
import java.nio.charset.Charset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParseResult;

/** The options of an import that say how the file is to be understood, where it does not tell by itself. */
final class CsvFlags {
    @Option(
            names = "--format",
            paramLabel = "csv|jsonl|dynamodb-json|parquet",
            converter = FormConverter.class,
            description = "The format of the file.")
    private @Nullable FileForm format;

    @Option(
            names = "--encoding",
            paramLabel = "NAME",
            converter = EncodingConverter.class,
            description = "The encoding, if the file is not UTF-8 and has no byte order mark, such as windows-1252.")
    private @Nullable Charset encoding;

    @Option(
            names = "--separator",
            paramLabel = "SIGN",
            defaultValue = ",",
            description = "The character between the fields of CSV; \\t for a tab. Default: comma, or a semicolon, tab"
                    + " or bar if the file uses it.")
    private String separator = ",";

    @Option(
            names = "--decimal",
            paramLabel = ".|,",
            description = "The decimal sign of numbers; the other one may separate thousands.")
    private @Nullable String decimal;

    @Option(
            names = "--columns",
            split = ",",
            paramLabel = "NAME[:TYPE]",
            description =
                    "The columns to read; others are left out. TYPE is auto, text, number, boolean, json, binary"
                            + " (Base64), date, string-set, number-set or binary-set. Without a header, name all columns in order.")
    private List<String> columns = new ArrayList<>();

    @Option(
            names = "--types",
            split = ",",
            paramLabel = "auto|text|NAME:TYPE",
            defaultValue = "auto",
            description =
                    "The types of some columns, or of all columns without a type: auto detects the type, text reads text.")
    private List<String> types = new ArrayList<>();

    @Option(names = "--no-header", description = "The first line of CSV is already a record; needs --columns.")
    private boolean headless;

    @Option(
            names = "--null",
            paramLabel = "TEXT",
            defaultValue = CsvOptions.NULL_TEXT,
            description = "The unquoted text that means NULL in CSV. Default: ${DEFAULT-VALUE}")
    private String nullText = CsvOptions.NULL_TEXT;

    @Option(names = "--raw-text", description = "In CSV, keep the ' that an export puts before text such as =1+1.")
    private boolean rawText;

    @Option(
            names = "--sheet",
            paramLabel = "NAME",
            description = "The sheet of a workbook. Default: the first that has cells.")
    private @Nullable String sheet;

    /**
     * How to read the file.
     *
     * @param arguments tell whether the separator was named, or has only its default
     * @throws IllegalArgumentException if the options make no sense
     */
    FileReading reading(ParseResult arguments) {
        Map<String, ColumnType> known = new HashMap<>();
        ColumnType otherwise = ColumnType.AUTO;
        for (String type : types) {
            if (type.indexOf(':') >= 0) {
                known.put(name(type), type(type));
            } else if (type.equalsIgnoreCase("auto") || type.equalsIgnoreCase("text")) {
                otherwise = ColumnType.named(type);
            } else {
                throw new IllegalArgumentException("--types takes auto, text or NAME:TYPE, not " + type);
            }
        }
        columns.stream()
                .filter(column -> column.indexOf(':') >= 0)
                .forEach(column -> known.put(name(column), type(column)));
        List<String> names = columns.stream().map(CsvFlags::name).toList();
        char sign = arguments.hasMatchedOption("--separator") ? separatorSign() : CsvOptions.ANY_SEPARATOR;
        return new FileReading(
                format,
                encoding,
                sheet,
                new CsvOptions(sign, !headless, names, known, otherwise, nullText, decimals(), rawText, Set.of()));
    }

    private char separatorSign() {
        String sign = separator.equals("\\t") ? "\t" : separator;
        if (sign.length() != 1 || sign.equals("\"") || sign.equals("\n")) {
            throw new IllegalArgumentException("--separator must be one character, not \"" + separator + '"');
        }
        return sign.charAt(0);
    }

    private @Nullable DecimalStyle decimals() {
        if (decimal == null) {
            return null;
        }
        return switch (decimal) {
            case "." -> DecimalStyle.POINT;
            case "," -> DecimalStyle.COMMA;
            default -> throw new IllegalArgumentException("--decimal must be . or , and not \"" + decimal + '"');
        };
    }

    private static String name(String column) {
        int colon = column.lastIndexOf(':');
        return colon < 0 ? column : column.substring(0, colon);
    }

    private static ColumnType type(String column) {
        return ColumnType.named(column.substring(column.lastIndexOf(':') + 1));
    }
}
