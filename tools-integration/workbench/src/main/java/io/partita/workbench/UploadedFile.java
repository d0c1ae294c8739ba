package io.partita.workbench;

import java.io.InputStream;
import java.util.Map;

/**
 * A file that the page sends, and how to read it.
 *
 * @param name may show its format
 * @param encoding empty for UTF-8, or for what a byte order mark says
 * @param decimal the decimal sign of CSV, or empty to detect it
 * @param sheet of a workbook, or empty for the first
 * @param types the names of the types that the user has chosen for columns of a new table
 */
public record UploadedFile(
        String name, InputStream content, String encoding, String decimal, String sheet, Map<String, String> types) {}
