package io.partita.shell.encoding;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/** Kinds of files that people have and that are no text, by their first bytes. */
enum BinaryKind {
    WORKBOOK("PK\3\4", "this is an Excel workbook; save it as CSV UTF-8"),
    OLD_WORKBOOK("\u00D0\u00CF\u0011\u00E0", "this is an old Excel workbook; save it as CSV UTF-8"),
    SEVEN_ZIP("7z\u00BC\u00AF", "this is a 7-Zip archive; unpack it first"),
    ZSTANDARD("(\u00B5/\u00FD", "this is compressed with zstd; unpack it first, or use gzip"),
    GZIP("\u001F\u008B", "this is compressed with gzip; unpack it first"),
    BZIP2("BZh91AY&SY", "this is compressed with bzip2; unpack it first, or use gzip"),
    XZ("\u00FD7zXZ", "this is compressed with xz; unpack it first, or use gzip"),
    PARQUET("PAR1\u0015", "this is a Parquet file; convert it to CSV or JSON lines first"),
    SQLITE("SQLite format 3\0", "this is an SQLite database; export its tables as CSV first"),
    PDF("%PDF-", "this is a PDF document; save the table as CSV first"),
    ION(
            "\u00E0\1\0\u00EA",
            "this is Amazon Ion; import the folder that has it, as a file that ends in .ion or .ion.gz");

    private static final String ZIP = "this is a ZIP archive; unpack it first";

    /** The first bytes, each a character. */
    private final String beginning;

    private final String advice;

    BinaryKind(String beginning, String advice) {
        this.beginning = beginning;
        this.advice = advice;
    }

    /** Fails if a file is of such a kind. */
    static void refuse(Head head) throws UnreadableFileException {
        for (BinaryKind kind : values()) {
            if (head.startsWith(kind.beginning.chars().toArray())) {
                throw new UnreadableFileException(kind == WORKBOOK && !isWorkbook(head) ? ZIP : kind.advice);
            }
        }
    }

    /** Workbooks are ZIP archives whose first entries have names of their own. */
    private static boolean isWorkbook(Head head) {
        byte[] beginning = Arrays.copyOf(head.bytes(), Math.min(head.bytes().length, 1 << 12));
        String names = new String(beginning, StandardCharsets.ISO_8859_1);
        return names.contains("[Content_Types].xml") || names.contains("xl/") || names.contains("_rels/");
    }
}
