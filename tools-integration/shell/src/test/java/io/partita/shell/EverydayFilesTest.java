package io.partita.shell;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.StoreLocation;
import io.partita.engine.partitions.embedded.EmbeddedItemStoreProvider;
import io.partita.engine.server.PartitaServer;
import io.partita.engine.server.ServerOptions;
import io.partita.engine.server.protocol.Authentication;
import io.partita.tck.fixtures.Level;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.util.List;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Imports and exports files that invite a wrong guess, embedded and through a server. */
@ParameterizedClass
@MethodSource("ways")
@Tag("ci")
class EverydayFilesTest {
    private static final String USER = "{'PutRequest':{'Item':{'id':{'S':'u1'}}}}";
    private static final String ORDER = "{'PutRequest':{'Item':{'id':{'S':'o1'}}}}";

    private static ItemStore store;
    private static PartitaServer server;

    private final String url;

    @TempDir
    private Path directory;

    EverydayFilesTest(boolean isServed) {
        url = isServed ? "http://127.0.0.1:" + server.address().getPort() : "mem:EverydayFilesTest";
    }

    static Stream<Boolean> ways() {
        return Stream.of(false, true).limit(Level.pick(1, 2));
    }

    @BeforeAll
    static void startServer() throws IOException {
        store = new EmbeddedItemStoreProvider().open(new StoreLocation.Memory());
        server = PartitaServer.open(
                store,
                ServerOptions.of(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), Authentication.NONE));
    }

    @AfterAll
    static void stopServer() {
        server.close();
        store.close();
    }

    @AfterEach
    void dropTable() {
        sql("DROP TABLE IF EXISTS orders");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            {'Item':{'id':{'N':'10'}}}~{'Item':{'id':{'N':'9'}}} | 9,"N" 10,"N"     | type number
            [{'id':10},{'id':9.5}]                               | 9.5,"N" 10,"N"   | type number
            {'Items':[{'id':{'B':'AP8='}}]}                      | "AP8=","B"       | type binary
            {'id':'AP8=','$types':{'id':'B'}}                    | "AP8=","B"       | type binary
            {'id':1}~{'id':'007'}                                | "007","S" "1","S" | several types
            id~9~10                                              | "10","S" "9","S" | id:number
            """)
    void aKeyHasTheTypeOfTheFile(String file, String keys, String note) throws IOException {
        assertThat(load(file, 0)).contains(note);
        load(file, 0, "--on-conflict", "replace");
        assertThat(select("id, TYPEOF(id)")).isEqualTo(keys);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            DATE      | 31.03.2026      | 2026-03-31
            DATE      | 1.2.2026        | 2026-02-01
            DATE      | 2026/03/31      | 2026-03-31
            TIMESTAMP | 31.03.2026 9:05 | 2026-03-31 09:05:00
            TEXT      | 31.03.2026      | 31.03.2026
            """)
    void aDayWithDotsFitsAColumnOfDates(String type, String field, String stored) throws IOException {
        sql("CREATE TABLE orders (id " + type + " PRIMARY KEY, n INT)");
        assertThat(load("id;n~" + field + ";1", 0)).doesNotContain("converted");
        assertThat(select("id")).contains(stored);
    }

    @ParameterizedTest
    @ValueSource(strings = {"03/04/2026", "03-04-2026", "3.4.26"})
    void anOpenDateIsRefusedWithItsCure(String field) throws IOException {
        sql("CREATE TABLE orders (id TEXT PRIMARY KEY, day DATE)");
        assertThat(load("id;day~a;" + field, 1)).contains(field, "TO_DATE");
    }

    @Test
    void theOptionOfANoteCanBePastedIntoAShell() throws IOException {
        String file = "id;due (day)~a;31.03.2026";
        assertThat(load(file, 0)).contains("--types 'due (day):text'");
        assertThat(select("\"due (day)\"")).isEqualTo("\"2026-03-31\"");
        load(file, 0, "--on-conflict", "replace", "--types", "due (day):text");
        assertThat(select("\"due (day)\"")).isEqualTo("\"31.03.2026\"");
    }

    @Test
    void aGivenTypeWinsOverTheFile() throws IOException {
        load("{'id':1}", 0, "--types", "id:text");
        assertThat(load("{'id':2}", 0)).contains("the key id", "converted");
        assertThat(select("id")).isEqualTo("\"1\" \"2\"");
    }

    @Test
    void aLateTextKeyDoesNotBecomeANumber() throws IOException {
        String first = ("{'id':1,'v':'" + "x".repeat(300_000) + "'}~").repeat(4);
        assertThat(load(first + "{'id':'007'}", 0, "--on-conflict", "skip")).contains("several types");
        assertThat(select("id")).isEqualTo("\"007\" \"1\"");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{'users':[$U],'orders':[$O]}",
                "{'orders':[$O],'users':[$U]}",
                "{'users':[],'orders':[$O]}",
                "{'users':[$U]}~{'orders':[$O]}",
                "{'users':[$MANY],'orders':[$O]}",
                "{'users':[{'DeleteRequest':{}}],'orders':[$O]}",
                "{'RequestItems':{'users':[$U],'orders':[$O]}}",
                "{'users':[$O]}",
                "{'Responses':{'users':[{'id':'u1'}],'orders':[{'id':'o1'}]},'UnprocessedKeys':{}}"
            })
    void readsTheNamedTable(String file) throws IOException {
        assertThat(load(file, 0)).contains("users", "--table");
        assertThat(select("id")).isEqualTo("\"o1\"");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{'Items':[{'id':'tea'}],'id':'o1'}",
                "{~'Count':1,~'Items':[],~'id':'o1'}",
                "{'Responses':[{'id':'tea'}],'id':'o1'}",
                "{'Responses':{'a':[{'id':'tea'}]},'id':'o1'}",
                "{'writes':[$U],'id':'o1'}"
            })
    void aRecordIsNoEnvelope(String file) throws IOException {
        load(file, 0);
        assertThat(select("id")).isEqualTo("\"o1\"");
    }

    @Test
    void aRecordNeedsNoKeyThatTheTableGenerates() throws IOException {
        sql("CREATE TABLE orders (id INT GENERATED BY DEFAULT AS IDENTITY PARTITION KEY)");
        load("{'lines':[{'n':1}]}", 0);
        assertThat(select("id")).isEqualTo("1");
    }

    @Test
    void readsTheItemsOfAModelAndOfItsFacets() throws IOException {
        load(
                "{'ModelName':'Shop','DataModel':[{'TableName':'users'},{'TableName':'orders','TableData':[{'id':{'S':'a'}}],"
                        + "'TableFacets':[{'TableData':[{'id':{'S':'a'}},{'id':{'S':'b'}}]}]}]}",
                0);
        assertThat(select("id")).isEqualTo("\"a\" \"b\"");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            {'users':[$U],'carts':[$O]}                            | users and carts
            {'users':[$MANY],'carts':[$O]}                         | users and carts
            {'orders':[{'DeleteRequest':{}}]}                      | DeleteRequest
            {'Items':[{'id':'a'}]}~{'Items':[],'id':'b'}           | separate files
            {'ModelName':'Shop','DataModel':[{'TableData':[]}]}    | NoSQL Workbench
            {'Resources':{'T':{'Type':'AWS::DynamoDB::Table'}}}    | CloudFormation
            Resources:~  T:~    Type: AWS::DynamoDB::Table         | CloudFormation
            {'features':[{'id':1}],'type':'FeatureCollection'}     | GeoJSON
            {'page':1,'results':[{'id':'a'}]}                      | list .results
            {'page':1,'results':[$MANY]}                           | list .results
            {~'data':{'all rows':[{'id':'a'}]}}                    | list .data."all rows"
            $ion_1_0 {Item:{id:'a'}}                               | Amazon Ion
            {Item:{id:'a',n:6.}}                                   | Amazon Ion
            """)
    void namesWhatItCannotRead(String file, String cause) throws IOException {
        assertThat(load(file, 1)).contains(cause);
        assertThat(sql("SHOW TABLES")).doesNotContain("orders");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            id,v~a,5000e1~b,336699                | "5000e1" "336699" | --types v:number
            id,v~a,1.9~b,1.10                     | "1.9" "1.10" | --types v:number
            id,v~a,'100,200,300'                  | 100200300       | --types v:text
            id,v~a,NA~b,1                             | \\N 1             | --types v:text
            id,v,sizes~a,1.250,'38,40'~b,2.125,42 | "1.250" "2.125" | --decimal
            id,v,w~a,'38,40',1.5                  | 38.4            | decimal comma
            id,v,w~a,'1,251',1.5                  | 1251            | --decimal , reads 1.251
            id;v;w~a;1.251;2,5                    | 1251            | --decimal . reads 1.251
            id;v~1,5;1.251                        | 1.251           | --decimal , reads 1251
            """)
    void namesTheColumnOfEachGuess(String file, String values, String cure) throws IOException {
        assertThat(load(file, 0).lines()).anySatisfy(note -> assertThat(note).contains("column v", cure));
        assertThat(select("v")).isEqualTo(values);
    }

    @Test
    void reportsAGuessAfterTheSample() throws IOException {
        String first = ("a,1," + "x".repeat(300_000) + "~").repeat(5);
        assertThat(load("id,v,w~" + first + "b,12E3,x", 0, "--on-conflict", "skip"))
                .containsOnlyOnce("line 7 has \"12E3\"");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "id,v,w~a,1,2~b,3,4~Total,4,6~,,",
                "id;v~a;1,25~b;2,5~Summe;3,75",
                "id,v~1,0.333~2,0.333~TOTAL:,0.6667"
            })
    void stopsAtALastLineOfTotals(String file) throws IOException {
        assertThat(load(file, 1)).containsOnlyOnce("line 4: this is the total");
        assertThat(sql("SHOW TABLES")).doesNotContain("orders");
        load(file, 1, "--max-errors", "1");
        assertThat(sql("SELECT COUNT(*) AS n FROM orders")).isEqualTo("n\n2\n");
    }

    @Test
    void aRecordMayBeCalledTotal() throws IOException {
        load("id,v~Shell,1~BP,3~Total,9", 0);
        assertThat(select("v")).isEqualTo("3 1 9");
    }

    @Test
    void anExistingTableKeepsItsForms() throws IOException {
        sql("CREATE TABLE orders (id STRING PARTITION KEY, extra JSONB)");
        sql(
                "INSERT INTO orders VALUE {'id': 'a', 'zip': '01067', 'day': '2024-01-31', 'n': 1, 'address': {'city': 'Bern'}}");
        String typed = "'{''city'':{''S'':''Oslo''}}'";

        load("'id','address','extra'~'b'," + typed + "," + typed, 0);
        assertThat(load("id,day,n,zip~c,05.03.2024,N/A,80331", 0))
                .contains("--types day:date", "\"N/A\", which was read as NULL");

        assertThat(select("address.city, extra.city, zip"))
                .isEqualTo("\"Bern\",,\"01067\" \"Oslo\",\"Oslo\", ,,\"80331\"");
    }

    @Test
    void plainAndTypedNumbersNeedNoNote() throws IOException {
        assertThat(load("id,v,w,n~a,1.10,1.10,-2.125", 0, "--types", "v:text,w:number"))
                .doesNotContain("column");
        assertThat(select("v, w, n")).isEqualTo("\"1.10\",1.1,-2.125");
    }

    @ParameterizedTest
    @ValueSource(strings = {"=1+1", "+49 30", "-5", "@SUM(A1)", "\t=1", "\r=1", " =1", "'=1", "''-"})
    void escapesFormulasAndReadsThemBack(String text) throws IOException {
        sql("CREATE TABLE orders (id STRING PARTITION KEY)");
        sql("INSERT INTO orders VALUE {'id': $, $: $, 'n': -5, 'v': '''tis'}"
                .replace("$", "'" + text.replace("'", "''") + "'"));
        String columns = "id, \"" + text + "\", n, v";
        String query = "SELECT " + columns + " FROM orders";
        String escaped = "id,\"'$\",n,v\n\"'$\",\"'$\",-5,\"'tis\"\n";
        Path file = directory.resolve("orders.csv");

        for (String[] options : new String[][] {{}, {"--raw-text"}}) {
            String expected = escaped.replace(options.length == 0 ? "$" : "'$", text);
            assertThat(run(0, List.of("sql", "--format", "csv", "-e", query), options)
                            .output())
                    .isEqualTo(expected);
            String notes = run(0, List.of("export", "--query", query, "-o", file), options)
                    .errors();
            assertThat(notes.contains("--raw-text writes it unchanged")).isEqualTo(options.length == 0);
            assertThat(Files.readString(file)).isEqualTo(expected.replace("\n", "\r\n"));
            run(0, List.of("export", "--table", "orders", "-o", file), options);
            dropTable();
            load(file, 0, options);
            assertThat(sql(query)).isEqualTo(escaped.replace("$", text));
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            'plain'        | {'name': 'Ann'} | column v has several types
            [1]            | 5               | column v has several types
            <<'a'>>        | ['a']           | column v has several types
            {'t': <<'a'>>} | {'t': 1}        | column v has sets or binaries
            '[1]'          | '{}'            | --types v:text
            <<1>>          | NULL            | --types v:number-set
            """)
    void namesAColumnThatCsvDoesNotKeep(String first, String second, String note) {
        sql("CREATE TABLE orders (id STRING PARTITION KEY)");
        sql("INSERT INTO orders VALUE {'id': 'a', 'v': " + first + "}; INSERT INTO orders VALUE {'id': 'b', 'v': "
                + second + "}");
        List<Object> export = List.of("export", "-o", directory.resolve("orders.csv"));

        assertThat(run(0, export, "--table", "orders").errors()).contains(note);
        assertThat(run(0, export, "--query", "SELECT v FROM orders").errors()).contains(note);
    }

    /** Imports a text in which ' stands for a double quote and ~ for a line break. Returns the notes and errors. */
    private String load(String text, int exitCode, String... options) throws IOException {
        String content = text.replace("$MANY", "$U,".repeat(30_000) + "$U")
                .replace("$U", USER)
                .replace("$O", ORDER);
        return load(
                Files.writeString(
                        directory.resolve("records"), content.replace('\'', '"').replace('~', '\n')),
                exitCode,
                options);
    }

    private String load(Path file, int exitCode, String... options) {
        return run(exitCode, List.of("import", file, "--table", "orders", "--create", "--key", "id"), options)
                .errors();
    }

    private String select(String columns) {
        return sql("SELECT " + columns + " FROM orders ORDER BY id")
                .lines()
                .skip(1)
                .collect(Collectors.joining(" "));
    }

    private String sql(String statement) {
        return run(0, List.of("sql", "--format", "csv", "-e", statement)).output();
    }

    private CommandRun run(int exitCode, List<Object> command, String... options) {
        CommandRun run = CommandRun.of(Stream.of(command, List.of("--url", url), List.of(options))
                .flatMap(List::stream)
                .toArray());
        assertThat(run.code()).as(run.errors()).isEqualTo(exitCode);
        return run;
    }

    @Test
    void aMalformedValueOfDynamoDbJsonIsNamedAndAModelMayHavePlainJson(@TempDir Path files) throws Exception {
        String database = "jdbc:partita:mem:" + UUID.randomUUID();
        Path lines = Files.writeString(files.resolve("items.json"), """
   {"id": {"S": "a"}, "note": {"S": null}}
   {"id": {"S": "b"}, "size": {"n": "1"}}
   {"id": {"S": "c"}}
   """);
        assertThat(CommandRun.of("import", database, lines, "--table", "lines", "--create", "--key", "id")
                        .errors())
                .contains("line 1: note: ", "line 2: size: ");

        Path model = Files.writeString(files.resolve("model.json"), """
   {"ModelName": "m", "DataModel": [{"TableName": "app", "KeyAttributes": {"PartitionKey": {"AttributeName": "id", "AttributeType": "S"}},
    "TableData": [{"id": {"S": "a"}, "m": {"M": {"plain": [1, {"deep": 2}], "typed": {"N": "4"}}}}]}]}
   """);
        assertThat(CommandRun.of("import", database, model, "--table", "app", "--create")
                        .code())
                .isZero();
        try (Connection connection = DriverManager.getConnection(database)) {
            assertThat(connection
                            .createStatement()
                            .executeUpdate("DELETE FROM app WHERE m = {'plain': [1, {'deep': 2}], 'typed': 4}"))
                    .isOne();
        }
    }
}
