package io.partita.shell.source;

import java.nio.charset.Charset;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What the user says of how a file is to be read.
 *
 * @param form what it holds; null to find it out
 * @param encoding of text without a byte order mark; null for UTF-8
 * @param sheet of a workbook; null for the first that has cells
 * @param csv how to read CSV. Its columns and their types also apply to the other forms
 */
public record FileReading(
        @Nullable FileForm form,
        @Nullable Charset encoding,
        @Nullable String sheet,
        CsvOptions csv) {
    public static final FileReading DEFAULT = new FileReading(null, null, null, CsvOptions.DEFAULT);

    /** The same for a table that has these attributes, and demands these types unless the user has given others. */
    public FileReading forTable(Map<String, ColumnType> demanded, Set<String> attributes) {
        Map<String, ColumnType> types = new HashMap<>(demanded);
        types.putAll(csv.types());
        return new FileReading(
                form,
                encoding,
                sheet,
                new CsvOptions(
                        csv.separator(),
                        csv.header(),
                        csv.columns(),
                        types,
                        csv.otherwise(),
                        csv.nullText(),
                        csv.decimals(),
                        csv.rawText(),
                        attributes));
    }
}
