package io.partita.shell.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.shell.server.ServerProcess.UserKey;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What clients and operators see of {@code partita server --throttle}. */
@Timeout(120)
@Tag("extended")
class ThrottlingOverHttpTest {
    private static final String TABLE = "arn:aws:dynamodb:us-east-1:000000000000:table/";
    private static final String ONE_UNIT =
            "\"ProvisionedThroughput\":{\"ReadCapacityUnits\":1,\"WriteCapacityUnits\":1}";

    @TempDir
    private static Path data;

    @TempDir
    private static Path files;

    private static ServerProcess server;
    private static UserKey admin;
    private static UserKey anna;
    private static UserKey describer;

    @BeforeAll
    static void open() throws IOException {
        Commands commands = new Commands(data);
        commands.policy(
                "put",
                "describe",
                Files.writeString(files.resolve("describe.json"), """
                {"Version":"2012-10-17","Statement":{"Effect":"Allow","Action":"dynamodb:DescribeTable","Resource":"*"}}""").toString());
        commands.policy(
                "put", "own", Files.writeString(files.resolve("own.json"), """
                {"Version":"2012-10-17","Statement":{"Effect":"Allow","Action":"dynamodb:GetItem","Resource":"*",
                 "Condition":{"ForAllValues:StringEquals":{"dynamodb:LeadingKeys":["${aws:username}"]}}}}""").toString());
        admin = commands.createUser("admin", List.of("full-access"));
        anna = commands.createUser("anna", List.of("describe", "own"));
        describer = commands.createUser("describer", List.of("describe"));
        server = new ServerProcess(data, "--throttle");
    }

    @AfterAll
    static void close() {
        server.close();
    }

    private static String send(String operation, String body) throws IOException, InterruptedException {
        return server.send(admin, operation, body).body();
    }

    private static void create(String table, String billing) throws IOException, InterruptedException {
        assertThat(send("CreateTable", """
                {"TableName":"%s","KeySchema":[{"AttributeName":"k","KeyType":"HASH"}],
                 "AttributeDefinitions":[{"AttributeName":"k","AttributeType":"S"}],%s}""".formatted(table, billing))).contains("TableDescription");
    }

    /** An item of 300 units, which a table of one unit takes minutes to pay for. */
    private static String large(String key) {
        return "{\"k\":{\"S\":\"" + key + "\"},\"v\":{\"S\":\"" + "x".repeat(300_000) + "\"}}";
    }

    private static String put(String table, String key) throws IOException, InterruptedException {
        return send("PutItem", "{\"TableName\":\"" + table + "\",\"Item\":" + large(key) + "}");
    }

    private static String exhaust(String table) throws IOException, InterruptedException {
        String answer = put(table, "first");
        while (answer.equals("{}")) {
            answer = put(table, "first");
        }
        return answer;
    }

    @Test
    void refusalsHaveTheTypesAndReasonsOfTheService() throws Exception {
        create("tiny", ONE_UNIT);
        assertThat(exhaust("tiny"))
                .contains(
                        "#ProvisionedThroughputExceededException",
                        "\"TableWriteProvisionedThroughputExceeded\"",
                        TABLE + "tiny");
        String item = "{\"k\":{\"S\":\"late\"}}";
        assertThat(send(
                        "TransactWriteItems",
                        "{\"TransactItems\":[{\"Put\":{\"TableName\":\"tiny\",\"Item\":" + item + "}}]}"))
                .contains("#TransactionCanceledException", "\"Code\":\"ProvisionedThroughputExceeded\"");
        assertThat(send(
                        "BatchExecuteStatement",
                        "{\"Statements\":[{\"Statement\":\"INSERT INTO tiny VALUE {'k': 'late'}\"}]}"))
                .contains("\"Code\":\"ProvisionedThroughputExceeded\"");
        String puts = "[{\"PutRequest\":{\"Item\":" + item + "}}]";
        assertThat(send("BatchWriteItem", "{\"RequestItems\":{\"tiny\":" + puts + "}}"))
                .contains("#ProvisionedThroughputExceededException");
        create("roomy", "\"BillingMode\":\"PAY_PER_REQUEST\"");
        assertThat(send("BatchWriteItem", "{\"RequestItems\":{\"tiny\":" + puts + ",\"roomy\":" + puts + "}}"))
                .isEqualTo("{\"UnprocessedItems\":{\"tiny\":" + puts + "}}");
        assertThat(send("GetItem", "{\"TableName\":\"tiny\",\"Key\":" + item + "}"))
                .isEqualTo("{}");
        assertThat(server.management("/metrics").body())
                .containsPattern("partita_throttled_total\\{[^}]*direction=\"write\"[^}]*} [1-9]");
    }

    @Test
    void theMaximumOfATableOnDemandHasAnotherType() throws Exception {
        create("capped", "\"BillingMode\":\"PAY_PER_REQUEST\",\"OnDemandThroughput\":{\"MaxWriteRequestUnits\":1}");
        assertThat(exhaust("capped")).contains("#ThrottlingException", "\"TableWriteMaxOnDemandThroughputExceeded\"");
    }

    @Test
    void hotKeysAreShownOnlyToUsersWhoMayReadThem() throws Exception {
        create("shared", "\"BillingMode\":\"PAY_PER_REQUEST\"");
        String request = "{\"TableName\":\"shared\"}";
        String all = "";
        while (!all.contains("\"anna\"") || !all.contains("\"bert\"")) {
            put("shared", "anna");
            put("shared", "bert");
            all = send("Partita_20261101.DescribeHotKeys", request);
        }
        assertThat(server.send(anna, "Partita_20261101.DescribeHotKeys", request)
                        .body())
                .contains("\"anna\"")
                .doesNotContain("bert");
        assertThat(server.send(describer, "Partita_20261101.DescribeHotKeys", request)
                        .body())
                .contains("AccessDenied")
                .doesNotContain("anna", "bert");
    }

    @Test
    void theAdministratorMayDeleteAPolicyThatLocksAllUsersOut() throws Exception {
        create("locked", ONE_UNIT);
        String arn = "\"ResourceArn\":\"" + TABLE + "locked\"";
        String policy =
                "{'Version':'2012-10-17','Statement':{'Effect':'Deny','Principal':'*','Action':'dynamodb:*','Resource':'"
                        + TABLE + "locked'}}";
        assertThat(send(
                        "PutResourcePolicy",
                        "{" + arn + ",\"ConfirmRemoveSelfResourceAccess\":true,\"Policy\":\""
                                + policy.replace("'", "\\\"") + "\"}"))
                .contains("RevisionId");
        assertThat(send("DescribeTable", "{\"TableName\":\"locked\"}")).contains("AccessDenied");
        assertThat(send("DeleteResourcePolicy", "{" + arn + "}")).contains("RevisionId");
        assertThat(send("DescribeTable", "{\"TableName\":\"locked\"}")).contains("ACTIVE");
    }
}
