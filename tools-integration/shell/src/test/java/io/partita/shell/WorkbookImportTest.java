package io.partita.shell;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Imports a workbook whose cells are stored as Excel stores them. */
class WorkbookImportTest {
    private static final String RELATION = "http://schemas.openxmlformats.org/officeDocument/2006/relationships";

    /** The styles 1 to 4 are a day, a day with its time, a time, and a code of five digits. */
    private static final String STYLES = """
            <styleSheet><numFmts><numFmt numFmtId="164" formatCode="00000"/></numFmts><cellXfs><xf numFmtId="0"/>\
            <xf numFmtId="14"/><xf numFmtId="22"/><xf numFmtId="21"/><xf numFmtId="164"/></cellXfs></styleSheet>""";

    @TempDir
    private Path directory;

    private final String url = "mem:" + UUID.randomUUID();

    @Test
    void cellsKeepTheValuesThatTheyShow() throws IOException {
        Path file = workbook(
                row(1, text("Orders of March"))
                        + row(
                                3,
                                text("day"),
                                text("at"),
                                text("opens"),
                                text("zip"),
                                text("code"),
                                text("sum"),
                                text("paid"))
                        + row(
                                4,
                                number(1, "46112"),
                                number(2, "46112.5"),
                                number(3, "0.375"),
                                number(4, "1067"),
                                text("12"),
                                "<c><f>0.1+0.2</f><v>0.30000000000000004</v></c>",
                                "<c t=\"b\"><v>1</v></c>"),
                row(1, text("other")) + row(2, text("=1+1")));

        assertThat(CommandRun.of("import", url, file, "--table", "t", "--create")
                        .errors())
                .contains("above the header", "[Orders, Notes]", "--sheet");
        assertThat(CommandRun.of("sql", url, "--format", "csv", "-e", "SELECT * FROM t")
                        .output()
                        .lines())
                .containsExactly(
                        "day,at,opens,zip,code,sum,paid",
                        "\"2026-03-31\",\"2026-03-31 12:00:00\",\"09:00:00\",\"01067\",\"12\",0.3,true");

        assertThat(CommandRun.of("import", url, file, "--table", "notes", "--create", "--sheet", "notes")
                        .errors())
                .doesNotContain("sheet");
        assertThat(CommandRun.of("sql", url, "--format", "csv", "--raw-text", "-e", "SELECT * FROM notes")
                        .output())
                .isEqualTo("other\n\"=1+1\"\n");
    }

    @Test
    void namesWhatItCannotRead() throws IOException {
        Path file = workbook(row(1, text("n")) + row(2, "<c><f>1+1</f></c>"), "");

        assertThat(CommandRun.of("import", url, file, "--table", "t", "--create", "--sheet", "x")
                        .errors())
                .contains("no sheet x", "[Orders, Notes]");
        assertThat(CommandRun.of("import", url, file, "--table", "t", "--create")
                        .errors())
                .contains("A2 has no stored result");
        assertThat(CommandRun.of("import", url, zip(Map.of("a.csv", "id\n1\n")), "--table", "t", "--create")
                        .errors())
                .contains("no readable .xlsx", "Unpack an archive");
    }

    private static String text(String text) {
        return "<c t=\"inlineStr\"><is><t>" + text + "</t></is></c>";
    }

    private static String number(int style, String digits) {
        return "<c s=\"" + style + "\"><v>" + digits + "</v></c>";
    }

    private static String row(int number, String... cells) {
        return IntStream.range(0, cells.length)
                .mapToObj(column -> cells[column].replaceFirst("<c", "<c r=\"" + (char) ('A' + column) + number + "\""))
                .collect(Collectors.joining("", "<row r=\"" + number + "\">", "</row>"));
    }

    private Path workbook(String orders, String notes) throws IOException {
        String part =
                "<Override PartName=\"/xl/%s.xml\" ContentType=\"application/vnd.openxmlformats-officedocument.spreadsheetml.%s+xml\"/>";
        String sheet = "<Relationship Id=\"r%d\" Type=\"" + RELATION + "/worksheet\" Target=\"%<d.xml\"/>";
        return zip(Map.of(
                "[Content_Types].xml",
                        "<Types>" + part.formatted("workbook", "sheet.main") + part.formatted("styles", "styles")
                                + "</Types>",
                "xl/workbook.xml",
                        "<workbook xmlns:r=\"" + RELATION
                                + "\"><sheets><sheet name=\"Orders\" sheetId=\"1\" r:id=\"r1\"/><sheet name=\"Notes\" sheetId=\"2\" r:id=\"r2\"/></sheets></workbook>",
                "xl/_rels/workbook.xml.rels",
                        "<Relationships>" + sheet.formatted(1) + sheet.formatted(2) + "</Relationships>",
                "xl/styles.xml", STYLES,
                "xl/1.xml", "<worksheet><sheetData>" + orders + "</sheetData></worksheet>",
                "xl/2.xml", "<worksheet><sheetData>" + notes + "</sheetData></worksheet>"));
    }

    private Path zip(Map<String, String> parts) throws IOException {
        Path file = directory.resolve("orders.xlsx");
        try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(file))) {
            for (Map.Entry<String, String> part : parts.entrySet()) {
                zip.putNextEntry(new ZipEntry(part.getKey()));
                zip.write(part.getValue().getBytes(StandardCharsets.UTF_8));
            }
        }
        return file;
    }
}
