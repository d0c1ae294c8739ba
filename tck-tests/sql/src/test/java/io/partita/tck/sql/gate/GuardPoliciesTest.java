package io.partita.tck.sql.gate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.StoreLocation;
import io.partita.engine.api.gate.GuardOwners;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.packed.PackedBytes;
import io.partita.engine.api.request.TableUpdate;
import io.partita.engine.api.table.ResourcePolicy;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.partitions.embedded.EmbeddedItemStoreProvider;
import io.partita.engine.server.PartitaServer;
import io.partita.engine.server.ServerOptions;
import io.partita.engine.server.access.SignedAuthentication;
import io.partita.engine.server.gate.GatedStore;
import io.partita.engine.server.identity.CredentialsFile;
import io.partita.engine.server.identity.Identities;
import io.partita.engine.server.identity.KeyMaker;
import io.partita.engine.server.identity.KeyRecord;
import io.partita.engine.server.identity.LiveIdentities;
import io.partita.planner.catalog.constraint.TableRules;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The rights on guards follow from those on their table. */
@Tag("extended")
class GuardPoliciesTest {
    private static final String WILDCARD = allow("'dynamodb:*'", "partita_guards_*", "");
    private static final String DESCRIBE = allow("'dynamodb:DescribeTable','dynamodb:ListTagsOfResource'", "*", "");
    private static final String ITEMS = "'dynamodb:*Item','dynamodb:Query'";
    private static final String OWN_ROWS =
            ",'Condition':{'ForAllValues:StringEquals':{'dynamodb:LeadingKeys':['ann']},'Null':{'dynamodb:LeadingKeys':'false'}}";

    private final ItemStore store = new EmbeddedItemStoreProvider().open(new StoreLocation.Memory());
    private PartitaServer server;
    private Clients admin;
    private Clients ann;
    private String guards;

    @TempDir
    Path directory;

    private static String allow(String actions, String table, String condition) {
        return "{'Effect':'Allow','Action':[" + actions + "],'Resource':'arn:aws:dynamodb:*:*:table/" + table + "'"
                + condition + "}";
    }

    private void start(String execution, String... statements) throws IOException {
        SecureRandom random = new SecureRandom();
        KeyRecord ofAdmin = new KeyMaker(random).permanent(Instant.EPOCH);
        KeyRecord ofAnn = new KeyMaker(random).permanent(Instant.EPOCH);
        CredentialsFile file = CredentialsFile.in(directory.resolve("credentials"), null, random);
        Identities unused = file.change(all -> all.createUser("admin", Instant.EPOCH)
                .attach("admin", "full-access")
                .addKey("admin", ofAdmin)
                .putPolicy(
                        "own",
                        ("{'Version':'2012-10-17','Statement':[" + String.join(",", statements) + "]}")
                                .replace('\'', '"'))
                .createUser("ann", Instant.EPOCH)
                .attach("ann", "own")
                .addKey("ann", ofAnn));
        server = Clients.serve(
                store,
                new SignedAuthentication(
                        LiveIdentities.open(file, ServerOptions.ACCOUNT), InstantSource.system(), null));
        admin = connect(ofAdmin, execution);
        ann = connect(ofAnn, execution);
        admin.run(
                "CREATE TABLE former (who TEXT, id INT, mail TEXT UNIQUE, PRIMARY KEY (who, id))",
                "ALTER TABLE former RENAME TO staff",
                "INSERT INTO staff VALUES ('boss', 1, 'b')");
        guards = store.listTables().stream()
                .filter(GuardOwners::isGuardTable)
                .findFirst()
                .orElseThrow();
    }

    private Clients connect(KeyRecord key, String execution) {
        return new Clients(Clients.url(server) + "?execution=" + execution + "&user=" + key.id() + "&password="
                + URLEncoder.encode(key.secret(), StandardCharsets.UTF_8));
    }

    @AfterEach
    void stop() {
        ann.close();
        admin.close();
        server.close();
        store.close();
    }

    /** The FROM and WHERE of the only guard. */
    private String guard() {
        int constraint = TableRules.of(store.definition("staff").schema())
                .constraints()
                .get(0)
                .id();
        AttributeValue value = PackedBytes.ofScalars(List.of(AttributeValue.of(constraint), AttributeValue.of("b")));
        return " FROM " + guards + " WHERE \"value\" = X'"
                + HexFormat.of().formatHex(((AttributeValue.BinaryValue) value).bytes())
                + "' AND \"row\" = X'00'";
    }

    @ParameterizedTest
    @ValueSource(strings = {"driver", "server"})
    void aReaderOfAllRowsLooksUpGuardsThatStandForAnIndex(String execution) throws IOException {
        start(execution, DESCRIBE, allow("'dynamodb:GetItem','dynamodb:Query'", "staff", ""));
        assertThat(ann.sql("SELECT *" + guard())).startsWith("!28000");
        admin.run("ALTER TABLE staff SET (unique_indexes = false)");
        assertThat(ann.sql("SELECT who FROM staff WHERE mail = 'b'")).isEqualTo("boss");
    }

    @ParameterizedTest
    @ValueSource(strings = {"driver", "server"})
    void aLookupShowsNoForbiddenRow(String execution) throws IOException {
        start(execution, DESCRIBE, allow(ITEMS, "staff", OWN_ROWS));
        admin.run("ALTER TABLE staff SET (unique_indexes = false)");
        assertThat(ann.sql("SELECT who FROM staff WHERE mail = 'b'"))
                .startsWith("!28000")
                .doesNotContain("boss");
    }

    private void assertClosed() {
        assertThat(admin.sql("SELECT *" + guard())).contains("boss");
        for (String statement : List.of(
                "SELECT * FROM " + guards,
                "SELECT *" + guard(),
                "DELETE" + guard(),
                "TRUNCATE " + guards,
                "DROP TABLE " + guards,
                "ALTER TABLE " + guards + " RENAME TO partita_guards_open")) {
            assertThat(ann.sql(statement)).as(statement).startsWith("!28000");
        }
        assertThat(admin.sql("INSERT INTO staff VALUES ('x', 1, 'b')")).startsWith("!23505");
    }

    private void assertKeepsConstraint() {
        ann.run(
                "INSERT INTO staff VALUES ('ann', 1, 'a')",
                "INSERT INTO staff VALUES ('ann', 2, 'c'), ('ann', 3, 'd')",
                "UPDATE staff SET mail = 'e' WHERE who = 'ann' AND id = 1");
        assertThat(ann.sql("INSERT INTO staff VALUES ('ann', 4, 'b')"))
                .startsWith("!23505")
                .doesNotContain("boss");
        assertThat(ann.sql("UPDATE staff SET mail = 'b' WHERE who = 'ann' AND id = 1"))
                .startsWith("!23505");
        ann.run("DELETE FROM staff WHERE who = 'ann'");
    }

    @ParameterizedTest
    @ValueSource(strings = {"driver", "server"})
    void aWildcardGivesNothing(String execution) throws IOException {
        start(execution, WILDCARD, allow("'dynamodb:*'", "former", ""));
        assertClosed();
    }

    @ParameterizedTest
    @ValueSource(strings = {"driver", "server"})
    void aWriterNeedsNoRightOnGuards(String execution) throws IOException {
        start(execution, allow(ITEMS + ",'dynamodb:DescribeTable','dynamodb:ListTagsOfResource'", "staff", ""));
        assertKeepsConstraint();
        assertThat(ann.sql("DELETE" + guard())).startsWith("!28000");
    }

    @ParameterizedTest
    @ValueSource(strings = {"driver", "server"})
    void aUserOfSomeRowsSeesOnlyTheirGuards(String execution) throws IOException {
        start(execution, WILDCARD, DESCRIBE, allow(ITEMS, "staff", OWN_ROWS));
        assertKeepsConstraint();
        assertClosed();
    }

    @ParameterizedTest
    @ValueSource(strings = {"driver", "server"})
    void theOwnerOfTablesDefinesTheirConstraints(String execution) throws IOException {
        start(execution, allow("'dynamodb:*'", "ann_*", ""));
        ann.run(
                "CREATE TABLE ann_a (id INT PRIMARY KEY, m INT UNIQUE)",
                "CREATE TABLE ann_b (id INT PRIMARY KEY, m INT)",
                "INSERT INTO ann_a VALUES (1, 1)",
                "INSERT INTO ann_b VALUES (1, 1)",
                "ALTER TABLE ann_b ADD FOREIGN KEY (m) REFERENCES ann_a (m) ON DELETE CASCADE",
                "CHECK TABLE ann_b",
                "DELETE FROM ann_a",
                "TRUNCATE ann_b",
                "DROP TABLE ann_b",
                "ALTER TABLE ann_a DROP CONSTRAINT ann_a_m_key");
        assertThat(store.listTables()).filteredOn(GuardOwners::isGuardTable).containsExactly(guards);
    }

    @ParameterizedTest
    @ValueSource(strings = {"driver", "server"})
    void theReaderOfAChildDeletesAParent(String execution) throws IOException {
        start(
                execution,
                WILDCARD,
                DESCRIBE,
                allow(ITEMS, "staff", ""),
                allow("'dynamodb:*GetItem','dynamodb:ConditionCheckItem'", "desks", ""));
        admin.run(
                "CREATE TABLE desks (id INT PRIMARY KEY, mail TEXT REFERENCES staff (mail))",
                "INSERT INTO desks VALUES (1, 'b')");
        assertThat(ann.sql("DELETE FROM staff WHERE who = 'boss'")).startsWith("!23503");
        admin.run("DELETE FROM desks");
        ann.run("DELETE FROM staff WHERE who = 'boss'");
    }

    @ParameterizedTest
    @ValueSource(strings = {"driver", "server"})
    void aUserLocksOnlyWhatSheMayWrite(String execution) throws IOException {
        start(
                execution + "&writeLocks=true&lockTimeout=0",
                DESCRIBE,
                allow(ITEMS, "staff", OWN_ROWS),
                allow("'dynamodb:GetItem'", "staff", ""));
        ann.run("BEGIN", "INSERT INTO staff VALUES ('ann', 1, 'a')", "DELETE FROM staff WHERE who = 'boss' AND id = 1");
        assertThat(ann.sql("LOCK staff")).startsWith("!28000");
        assertThat(admin.sql("INSERT INTO staff VALUES ('ann', 1, 'z')")).startsWith("!55P03");
        assertThat(admin.sql("INSERT INTO staff VALUES ('boss', 2, 'a')")).startsWith("!55P03");
        admin.run("UPDATE staff SET mail = 'c' WHERE who = 'boss' AND id = 1");
        assertThat(ann.sql("COMMIT")).startsWith("!28000");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aNewPolicyEndsTheRightsOfASessionOnGuards(boolean isOfGuards) throws IOException {
        start("server", DESCRIBE, allow(ITEMS, "staff", ""));
        String read = "SELECT \"partition\"" + guard();
        assertThat(ann.sql(read)).isEqualTo("boss");
        deny("'dynamodb:GetItem'", isOfGuards ? guards : "staff");
        assertThat(ann.sql(read)).startsWith("!28000");
    }

    @Test
    void aNewPolicyEndsTheRightOfASessionToLock() throws IOException {
        start("server&writeLocks=true&lockTimeout=0", DESCRIBE, allow(ITEMS, "staff", ""));
        String update = "UPDATE staff SET mail = 'c' WHERE who = 'boss' AND id = 1";
        ann.run("BEGIN", update);
        assertThat(admin.sql(update)).startsWith("!55P03");
        ann.run("ROLLBACK");
        deny("'dynamodb:PutItem','dynamodb:UpdateItem','dynamodb:DeleteItem'", "staff");
        ann.run("BEGIN", update);
        admin.run(update);
    }

    private void deny(String actions, String table) {
        String policy = "{'Version':'2012-10-17','Statement':[{'Effect':'Deny','Principal':{'AWS':'arn:aws:iam::"
                + ServerOptions.ACCOUNT + ":user/ann'},'Action':[" + actions + "],'Resource':'*'}]}";
        store.updateTable(new TableUpdate.SetPolicy(table, ResourcePolicy.OF_TABLE, policy.replace('\'', '"'), null));
    }

    @Test
    void aUserOfSomeAttributesCannotProbeForValues() throws IOException {
        start(
                "driver",
                WILDCARD,
                DESCRIBE,
                allow(
                        "'dynamodb:GetItem','dynamodb:UpdateItem'",
                        "staff",
                        ",'Condition':{'ForAllValues:StringEquals':{'dynamodb:Attributes':['who','id']},'StringEqualsIfExists':{'dynamodb:Select':'SPECIFIC_ATTRIBUTES'}}"));
        String probe = "SELECT *" + guard();
        String ofTaken = ann.sql(probe);
        admin.run("DELETE FROM staff");
        assertThat(ann.sql(probe)).startsWith("!28000").isEqualTo(ofTaken);
    }

    @Test
    void noSchemaTakesTheGuardsOfAnotherTable() throws IOException {
        start("driver", WILDCARD);
        TableDefinition staff = store.definition("staff");
        Map<String, AttributeValue> rules = new HashMap<>(staff.rules());
        rules.put("guardsOwner", AttributeValue.of(1));
        assertThatThrownBy(() -> GatedStore.of(store, InstantSource.system())
                        .createTable(
                                staff.withName("copy").withSchema(staff.schema().withRules(rules))))
                .hasMessageContaining("names the guards of another table");
    }
}
