package io.partita.workbench;

import java.io.InputStream;

/**
 * A file that the page sends, and how to read it.
 *
 * @param name may show its format
 * @param size in bytes, or -1
 * @param encoding empty for UTF-8, or for what a byte order mark says
 * @param decimal the decimal sign of CSV, or empty to detect it
 */
public record UploadedFile(String name, InputStream content, long size, String encoding, String decimal) {}
