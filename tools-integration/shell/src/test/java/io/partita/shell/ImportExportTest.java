package io.partita.shell;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.partita.jdbc.PartitaStatement;
import io.partita.shell.session.DatabaseAddress;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

class ImportExportTest {
    @TempDir
    private Path directory;

    private final StringWriter output = new StringWriter();
    private final StringWriter errors = new StringWriter();
    private String url;

    @BeforeEach
    void nameTheDatabase(TestInfo test) {
        url = "mem:ImportExportTest." + test.getDisplayName();
    }

    @Test
    void importsCsvIntoANewTable() throws Exception {
        Path file = write("people.csv", "id,name,age,zip\n1,\"Ann, \"\"A\"\"\",33,01234\n2,Bob,,\\N\n");

        assertThat(run("import", file, "--url", url, "--table", "people", "--create", "--key", "id:number"))
                .isZero();
        assertThat(output.toString()).isEqualTo("2 items written\n");
        assertThat(items("people"))
                .containsExactlyInAnyOrder(
                        "{\"id\":1,\"name\":\"Ann, \\\"A\\\"\",\"age\":33,\"zip\":\"01234\"}",
                        "{\"id\":2,\"name\":\"Bob\",\"zip\":null}");
    }

    @Test
    void matchesHeadersWithSampledAttributes() throws Exception {
        execute("CREATE TABLE people (id STRING PARTITION KEY)");
        execute("INSERT INTO people VALUE {'id': 'a', 'name': 'Ann'}");
        assertThat(importPeople("id,NAME\nb,Bob\n")).contains("column NAME is name in the table");
        assertThat(importPeople("id,NAME\nc,1\n", "--types=NAME:text")).doesNotContain("no effect");
        assertThat(importPeople("id,NAME\nd,2\n", "--types=name:text")).doesNotContain("no effect");
        importPeople("ID,NAME,age\ne,Eve,3\n", "--columns=ID,NAME");
        assertThat(items("people")).hasSize(5).allMatch(item -> item.contains("\"name\":\""));
        assertThat(importPeople("id,NAME,Name\nf,x,y\n")).doesNotContain("in the table");
    }

    @Test
    void namesTypesOfColumnsThatTheFileLacks() throws Exception {
        execute("CREATE TABLE people (id STRING PARTITION KEY, age NUMBER, city STRING)");
        assertThat(importPeople("id,zip\na,1\n", "--types=zpi:text,age:number"))
                .contains("no effect on \"zpi\"", "no effect on \"age\"", "[id, zip]")
                .doesNotContain("city");
    }

    @Test
    void numbersRepeatedAndEmptyNamesOfAHeader() throws Exception {
        execute("CREATE TABLE people (id STRING PARTITION KEY)");

        assertThat(importPeople("id,why,,why,why_2\na,b,c,d,e\n"))
                .contains(
                        "column 3 has no name, so it is called column_3",
                        "column 4 repeats the name why, so it is called why_3");
        assertThat(items("people"))
                .singleElement()
                .asString()
                .contains("\"why\":\"b\"", "\"column_3\":\"c\"", "\"why_3\":\"d\"", "\"why_2\":\"e\"");
        importPeople("id,why,why,\nf,g,h,i\n", "--columns=id,why_2");
        assertThat(items("people")).contains("{\"id\":\"f\",\"why_2\":\"h\"}");
    }

    @Test
    void importsIntoMemoryWithoutAName() throws Exception {
        assertThat(run("import", write("a.csv", "id,n\n1,2\n"), "--url=mem:", "--table=items", "--create"))
                .isZero();
        assertThat(output.toString()).isEqualTo("1 item written\n");
    }

    @Test
    void exportsCsvInTheDeclaredOrder() throws Exception {
        execute(
                "CREATE TABLE orders (customer_id INT, id INT PRIMARY KEY, placed DATE, total INT, state TEXT) WITH (columns = 'open')");
        execute("INSERT INTO orders VALUE {'id': 1, 'customer_id': 2, 'total': 3, 'state': 'new', 'also': 4}");
        Path file = directory.resolve("orders.csv");

        assertThat(run("export", "--url", url, "--table=orders", "-o", file)).isZero();
        assertThat(Files.readAllLines(file))
                .containsExactly("customer_id,id,placed,total,state,also", "2,1,,3,\"new\",4");
    }

    @Test
    void saysThatTsvGetsCommas() {
        for (String name : List.of("a.tsv", "a.TSV.gz", "a.csv")) {
            CommandRun run = CommandRun.of("export", "--url", url, "--query=SELECT 1", "-o", directory.resolve(name));
            assertThat(run.errors().contains("with commas")).as(name).isEqualTo(!name.equals("a.csv"));
        }
        CommandRun run =
                CommandRun.of("export", "--url", url, "--query=SELECT 1", "--format=tsv", "-o", directory.resolve("b"));
        assertThat(run.errors()).contains("with commas");
    }

    private String importPeople(String text, String... options) throws Exception {
        List<Object> arguments =
                new ArrayList<>(List.of("import", write("people.csv", text), "--url", url, "--table=people"));
        arguments.addAll(List.of(options));
        CommandRun run = CommandRun.of(arguments.toArray());
        assertThat(run.code()).as(run.errors()).isZero();
        return run.errors();
    }

    @Test
    void givesKeysTheTypeThatTheTableDeclares() throws Exception {
        execute("CREATE TABLE codes (code STRING PARTITION KEY, GLOBAL INDEX by_kind (kind STRING PARTITION KEY))");
        Path file = write("codes.csv", "code,kind,rank\n1,7,1\n2,8,2\n");

        assertThat(run("import", file, "--url", url, "--table", "codes")).isZero();
        assertThat(items("codes"))
                .containsExactlyInAnyOrder(
                        "{\"code\":\"1\",\"kind\":\"7\",\"rank\":1}", "{\"code\":\"2\",\"kind\":\"8\",\"rank\":2}");
    }

    @Test
    void reportsEachLineThatFailsAndWritesTheOthers() throws Exception {
        Path file = write(
                "bad.jsonl",
                "{\"id\":\"a\"}\n{\"id\":}\n{\"id\":[5]}\n{\"name\":\"x\"}\n{\"id\":\"b\"}\n{\"id\":\"a\"}\n");

        assertThat(run(
                        "import",
                        file,
                        "--url",
                        url,
                        "--table",
                        "things",
                        "--create",
                        "--key",
                        "id",
                        "--max-errors=100"))
                .isEqualTo(1);
        assertThat(output.toString()).isEqualTo("2 items written, 4 lines failed\n");
        assertThat(items("things")).hasSize(2);
    }

    @Test
    void stopsWhenTooManyLinesFail() throws Exception {
        Path file = write("bad.jsonl", "x\n".repeat(1000));

        assertThat(run(
                        "import",
                        file,
                        "--url",
                        url,
                        "--table",
                        "things",
                        "--create",
                        "--key",
                        "id",
                        "--max-errors",
                        "5"))
                .isEqualTo(1);
        assertThat(output.toString())
                .isEqualTo(
                        "0 items written, 1,000 lines failed; the table is unchanged. --max-errors -1 writes the other records\n");
    }

    @Test
    void skipsOrReplacesWhatIsThere() throws Exception {
        Path first = write("first.jsonl", "{\"id\":\"a\",\"v\":1}\n");
        Path second = write("second.jsonl", "{\"id\":\"a\",\"v\":2}\n{\"id\":\"b\",\"v\":2}\n");
        run("import", first, "--url", url, "--table", "things", "--create", "--key", "id");

        assertThat(run("import", second, "--url", url, "--table", "things", "--on-conflict", "skip"))
                .isZero();
        assertThat(output.toString()).endsWith("1 item written, 1 skipped\n");
        assertThat(items("things")).containsExactlyInAnyOrder("{\"id\":\"a\",\"v\":1}", "{\"id\":\"b\",\"v\":2}");
        assertThat(run("import", second, "--url", url, "--table", "things", "--on-conflict", "replace"))
                .isZero();
        assertThat(items("things")).containsExactlyInAnyOrder("{\"id\":\"a\",\"v\":2}", "{\"id\":\"b\",\"v\":2}");
    }

    @Test
    void keepsTheOrderOfTheFileForEachKey() throws Exception {
        StringBuilder lines = new StringBuilder();
        for (int i = 0; i < 3000; i++) {
            lines.append("{\"id\":\"k")
                    .append(i % 3)
                    .append("\",\"v\":")
                    .append(i)
                    .append("}\n");
        }
        Path file = write("versions.jsonl", lines.toString());

        run("import", file, "--url", url, "--table", "things", "--create", "--key", "id", "--on-conflict", "replace");
        assertThat(items("things"))
                .containsExactlyInAnyOrder(
                        "{\"id\":\"k0\",\"v\":2997}", "{\"id\":\"k1\",\"v\":2998}", "{\"id\":\"k2\",\"v\":2999}");
    }

    @Test
    void roundTripsJsonLines() throws Exception {
        Path file = directory.resolve("odd.jsonl.gz");
        List<String> lines = List.of(
                "{\"id\":\"1\",\"n\":12345678901234567890123456789012345678,\"s\":\"\"}",
                "{\"id\":\"2\",\"m\":{\"l\":[1.5,\"x\\ny\",null,true,{}]},\"ü\":\"東京\"}",
                "{\"id\":\"3\",\"n\":-1E-100,\"z\":null}");
        try (GZIPOutputStream zip = new GZIPOutputStream(Files.newOutputStream(file))) {
            zip.write(String.join("\n", lines).getBytes(StandardCharsets.UTF_8));
        }
        Path exported = directory.resolve("out.jsonl.gz");

        assertThat(run("import", file, "--url", url, "--table", "things", "--create", "--key", "id"))
                .isZero();
        assertThat(run("export", "--url", url, "--table", "things", "--output", exported))
                .isZero();
        assertThat(run("import", exported, "--url", url, "--table", "copies", "--create", "--key", "id"))
                .isZero();
        assertThat(items("copies"))
                .containsExactlyInAnyOrderElementsOf(items("things"))
                .hasSize(3);
        assertThat(items("copies").toString())
                .contains("12345678901234567890123456789012345678")
                .contains("[1.5,\"x\\ny\",null,true,{}]");
    }

    @Test
    void roundTripsCsv() throws Exception {
        Path file = write("odd.jsonl", """
            {"id":"1","n":1.50,"s":"","things":"5"}
            {"id":"2","n":null,"s":"a,\\"b\\"\\r\\nc","b":true,"m":{"l":[1]}}
            """);
        Path exported = directory.resolve("out.csv");

        run("import", file, "--url", url, "--table", "things", "--create", "--key", "id");
        assertThat(run("export", "--url", url, "--table", "things", "--output", exported))
                .isZero();
        assertThat(run("import", exported, "--url", url, "--table", "copies", "--create", "--key", "id"))
                .isZero();
        assertThat(items("copies"))
                .containsExactlyInAnyOrderElementsOf(items("things"))
                .hasSize(2);
    }

    @Test
    void exportsTheRowsOfAQuery() throws Exception {
        Path file = write("t.csv", "id,v\na,1\nb,2\n");
        Path exported = directory.resolve("out.csv");
        run("import", file, "--url", url, "--table", "things", "--create", "--key", "id");

        assertThat(run("export", "--url", url, "--query", "SELECT v FROM things WHERE id = 'b'", "--output", exported))
                .isZero();
        assertThat(Files.readString(exported)).isEqualTo("v\r\n2\r\n");
        assertThat(run("export", "--url", url, "--query", "SELECT nothing FROM", "--output", exported))
                .isEqualTo(1);
        assertThat(Files.readString(exported))
                .as("the failed export leaves the file alone")
                .isEqualTo("v\r\n2\r\n");
        try (Stream<Path> files = Files.list(directory)) {
            assertThat(files).hasSize(2);
        }
    }

    @Test
    void exportsRareAttributesOfAQueryOrFails() throws Exception {
        execute("CREATE TABLE things (id NUMBER PARTITION KEY, unused STRING)");
        execute("INSERT INTO things (id, v) SELECT n, 1 FROM generate_series(1, 3000) g (n)");
        Matcher last = Pattern.compile("\"id\":(\\d+)").matcher(items("things").get(2_999));
        assertThat(last.find()).isTrue();
        execute("UPSERT INTO things VALUE {'id': " + last.group(1) + ", 'v': 1, 'rare': 7}");
        Path file = directory.resolve("out.csv");

        assertThat(run("export", "--url", url, "--query", "SELECT *, 1 AS one FROM things", "--output", file))
                .isEqualTo(1);
        assertThat(errors.toString()).contains("the export is incomplete", "\"rare\"");
        assertThat(file).doesNotExist();
        assertThatThrownBy(() -> copyOut("COPY things TO STDOUT")).hasMessageContaining("the copy is incomplete");

        assertThat(run("export", "--url", url, "--query", "SELECT * FROM things WHERE v = 1", "--output", file))
                .isZero();
        assertThat(Files.readAllLines(file))
                .hasSize(3_001)
                .startsWith("id,unused,v,rare")
                .contains(last.group(1) + ",,1,7");
    }

    private void copyOut(String sql) throws SQLException {
        try (Connection connection = DatabaseAddress.of(url, Map.of()).connect();
                Statement statement = connection.createStatement()) {
            statement.unwrap(PartitaStatement.class).copyOut(sql, new StringWriter());
        }
    }

    @Test
    void leavesNoTableOfARefusedFile() throws Exception {
        Path foreign =
                Files.write(directory.resolve("w.csv"), "id,name\nc1,Müller\n".getBytes(StandardCharsets.ISO_8859_1));
        Object[] create = {"--url", url, "--table", "things", "--create", "--key", "id"};

        assertThat(runWith(create, "import", foreign)).isEqualTo(1);
        assertThat(errors.toString()).contains("line 2 is not UTF-8", "--encoding windows-1252");
        assertThat(runWith(create, "import", write("k.csv", "name\nx\n"))).isEqualTo(1);
        assertThat(errors.toString()).contains("the file has no column \"id\"");
        assertThat(runWith(create, "import", write("k.jsonl", "{\"name\":\"x\"}\n")))
                .isEqualTo(1);
        assertThat(run("export", "--url", url, "--table", "things", "--output", "-", "--format", "jsonl"))
                .isEqualTo(1);
        assertThat(errors.toString()).contains("there is no table \"things\"");

        assertThat(runWith(create, "import", foreign, "--encoding", "latin1")).isZero();
        assertThat(items("things")).containsExactly("{\"id\":\"c1\",\"name\":\"Müller\"}");
        assertThat(run("import", foreign, "--url", url, "--table", "things", "--create", "--key", "id:number"))
                .isEqualTo(1);
        assertThat(errors.toString())
                .contains("the table things exists already, with the key id:string and not id:number");
    }

    private int runWith(Object[] options, Object... arguments) {
        return run(Stream.concat(Stream.of(arguments), Stream.of(options)).toArray());
    }

    /** Columns that the table declares get their types, whatever the file makes of them. */
    @Test
    void readsDeclaredColumns() throws Exception {
        execute("CREATE TABLE things (id STRING PARTITION KEY, price NUMBER, sale BOOLEAN, tags STRING SET, photo"
                + " BINARY)");
        Path csv = write("t.csv", "id,price,sale,tags,photo\na,\"12.5\",TRUE,\"[\"\"x\"\"]\",AP8=\n");
        Path json = write("t.jsonl", "{\"id\":\"b\",\"tags\":[\"x\",\"y\"],\"photo\":\"AP8=\"}\n");

        assertThat(run("import", csv, "--url", url, "--table", "things")).isZero();
        assertThat(run("import", json, "--url", url, "--table", "things")).isZero();
        assertThat(items("things"))
                .containsExactlyInAnyOrder(
                        "{\"id\":\"a\",\"price\":12.5,\"sale\":true,\"tags\":[\"x\"],\"photo\":\"AP8=\","
                                + "\"$types\":{\"tags\":\"SS\",\"photo\":\"B\"}}",
                        "{\"id\":\"b\",\"tags\":[\"x\",\"y\"],\"photo\":\"AP8=\","
                                + "\"$types\":{\"tags\":\"SS\",\"photo\":\"B\"}}");
    }

    @Test
    void saysWhatIsWrongWithTheCommand() throws Exception {
        Path file = write("t.csv", "id\n1\n");

        assertThat(run("import", file, "--url", url, "--table", "none")).isEqualTo(1);
        assertThat(errors.toString()).contains("there is no table none; --create creates it");
        assertThat(run(
                        "import",
                        directory.resolve("none.csv"),
                        "--url",
                        url,
                        "--table",
                        "things",
                        "--create",
                        "--key",
                        "id"))
                .isEqualTo(1);
        assertThat(errors.toString()).contains("there is no file " + directory.resolve("none.csv"));
        assertThat(run("import", file, "--url", url, "--table", "things", "--key", "id"))
                .isEqualTo(2);
        assertThat(run("import", file, "--url", url, "--table", "things", "--format", "xls"))
                .isEqualTo(2);
        assertThat(errors.toString())
                .contains("there is no format \"xls\"; there are csv, jsonl, dynamodb-json and parquet");
        assertThat(run("import", file, "--url", url, "--table", "things", "--columns", "id:what"))
                .isEqualTo(2);
        assertThat(run("import", file, "--url", "jdbc:nothing:", "--table", "things"))
                .isEqualTo(3);
        assertThat(errors.toString()).doesNotContain("\tat ");
    }

    @Test
    void takesTheDatabaseAsItsFirstArgument(@TempDir Path folder) throws IOException {
        Path data = folder.resolve("data");
        Path file = Files.writeString(folder.resolve("in.csv"), "total,id,count\n3,1,2\n");
        CommandRun.of("sql", data, "-e", "CREATE TABLE sums (id INT PRIMARY KEY, count INT, total INT)");

        assertThat(CommandRun.of("import", file, data, "--table", "sums").errors())
                .contains("name the database first");
        assertThat(CommandRun.of("import", data, file, "--url", data, "--table", "sums")
                        .errors())
                .contains("name the database once");
        assertThat(CommandRun.of("import", data, "--table", "sums", file).code())
                .isZero();
        CommandRun.of("export", data, "--table", "sums", "-o", folder.resolve("out.csv"));

        assertThat(folder.resolve("out.csv")).hasContent("id,count,total\n1,2,3\n");
    }

    @Test
    void keepsTheErrorInSightWhenOptionsAreMissing() {
        assertThat(run("import", "t.csv", "--table", "things")).isEqualTo(2);
        assertThat(errors.toString().lines())
                .containsExactly(
                        "name the database, as the first argument or with --url",
                        "For usage and options: partita import --help");
    }

    @Test
    void warnsOfAScriptThatEndsWithoutCommit() {
        String insert = "INSERT INTO things (id) VALUES (1)";
        assertThat(run("sql", url, "-e", "CREATE TABLE things (id NUMBER PARTITION KEY); BEGIN; " + insert))
                .isZero();
        assertThat(errors.toString()).contains("the script ended without COMMIT");
        errors.getBuffer().setLength(0);
        assertThat(run("sql", url, "-e", "BEGIN; " + insert + "; COMMIT")).isZero();
        assertThat(errors.toString()).isEmpty();
    }

    private int run(Object... arguments) {
        CommandLine command = PartitaCommand.commandLine()
                .setOut(new PrintWriter(output, true))
                .setErr(new PrintWriter(errors, true));
        return command.execute(Stream.of(arguments).map(Object::toString).toArray(String[]::new));
    }

    private Path write(String name, String text) throws IOException {
        return Files.writeString(directory.resolve(name), text);
    }

    private void execute(String sql) throws SQLException {
        try (Connection connection = DatabaseAddress.of(url, Map.of()).connect();
                Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    private List<String> items(String table) throws IOException {
        Path file = directory.resolve("items-of-" + table + ".jsonl");
        assertThat(run("export", "--url", url, "--table", table, "--output", file))
                .isZero();
        List<String> lines = Files.readAllLines(file);
        Files.delete(file);
        return lines;
    }

    @Test
    void aFileWithoutAUniqueColumnKeepsEveryRecord() throws Exception {
        Path file = write("visits.csv", "id,city\n1,Rom\n1,Rom\n2,\n");
        Path copy = directory.resolve("copy.csv");

        assertThat(run("import", file, "--url", url, "--table", "visits", "--create"))
                .isZero();
        assertThat(run("export", "--url", url, "--table", "visits", "--output", copy))
                .isZero();

        assertThat(Files.readAllLines(copy)).hasSize(4).noneMatch(line -> line.contains("partita"));
    }
}
