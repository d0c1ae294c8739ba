package io.partita.examples.frameworks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.partita.tools.liquibase.PartitaDatabase;
import java.net.URL;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.DriverManager;
import java.util.List;
import java.util.Map;
import liquibase.CatalogAndSchema;
import liquibase.Scope;
import liquibase.changelog.FastCheckService;
import liquibase.command.CommandScope;
import liquibase.exception.LiquibaseException;
import liquibase.resource.DirectoryResourceAccessor;
import liquibase.sql.Sql;
import liquibase.sqlgenerator.SqlGeneratorFactory;
import liquibase.statement.core.InitializeDatabaseChangeLogLockTableStatement;
import liquibase.statement.core.SelectFromDatabaseChangeLogLockStatement;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.jdbc.core.ResultSetExtractor;
import org.springframework.jdbc.core.RowMapperResultSetExtractor;

/** The commands of Liquibase. */
class LiquibaseTest extends SharedDatabase {
    private static CommandScope command(String name) throws LiquibaseException {
        return new CommandScope(name)
                .addArgumentValue("url", URL)
                .addArgumentValue("changelogFile", "db/changelog.yaml");
    }

    /** Liquibase remembers for the whole JVM that a URL is up to date. */
    @BeforeEach
    @AfterEach
    void forget() {
        Scope.getCurrentScope().getSingleton(FastCheckService.class).clearCache();
    }

    @Test
    void updatesOnceAndRollsBack() throws LiquibaseException {
        LiquibaseUpdate.update(URL);
        LiquibaseUpdate.update(URL);
        assertThat(column("SELECT name FROM active_company")).containsExactly("Tea & Co");
        command("tag").addArgumentValue("tag", "second").execute();
        assertThat(column("SELECT id || author || COALESCE(tag, '') FROM DATABASECHANGELOG ORDER BY orderexecuted"))
                .containsExactly("1ada", "1gracefirst", "2gracesecond");
        command("rollback").addArgumentValue("tag", "first").execute();
        assertThat(column("SHOW INDEXES")).isEmpty();
        assertThat(column("SHOW VIEWS")).isEmpty();
        assertThat(column("SELECT id FROM DATABASECHANGELOG")).containsOnly("1");
    }

    @Test
    void describesAndDropsADatabase(@TempDir Path folder) throws Exception {
        LiquibaseUpdate.update(URL);
        Path file = folder.resolve("generated.yaml");
        command("generateChangelog")
                .addArgumentValue("changelogFile", file.toString())
                .execute();
        assertThat(file)
                .content()
                .contains(
                        "tableName: company",
                        "by_name",
                        "WHERE active",
                        "autoIncrement: true",
                        "defaultValue: unknown");
        command("dropAll").execute();
        assertThat(tables()).doesNotContain("company");
        assertThat(column("SHOW VIEWS")).isEmpty();
        empty();
        forget();
        Scope.child(
                Scope.Attr.resourceAccessor,
                new DirectoryResourceAccessor(folder),
                () -> command("update")
                        .addArgumentValue("changelogFile", "generated.yaml")
                        .execute());
        assertThat(column("INSERT INTO company (founded) VALUES (NULL) RETURNING id || name || active"))
                .containsExactly("1unknowntrue");
    }

    @Test
    void aLateInitializationLeavesTheLockOfAnother() throws Exception {
        LiquibaseUpdate.update(URL);
        jdbc.update("UPDATE DATABASECHANGELOGLOCK SET LOCKED = TRUE WHERE ID = 1");
        for (Sql sql : SqlGeneratorFactory.getInstance()
                .generateSql(new InitializeDatabaseChangeLogLockTableStatement(), new PartitaDatabase())) {
            jdbc.execute(sql.toSql());
        }
        assertThat(column("SELECT LOCKED FROM DATABASECHANGELOGLOCK")).containsExactly("true");
    }

    @Test
    void refusesToDropANamedSchema() {
        jdbc.execute("CREATE TABLE others (id INT PRIMARY KEY)");

        Map.of(
                        "schemas",
                        "mine",
                        "defaultSchemaName",
                        "mine",
                        "defaultCatalogName",
                        "mine",
                        "catalogAndSchemas",
                        new CatalogAndSchema[] {new CatalogAndSchema(null, "mine")})
                .forEach((argument, value) -> assertThatThrownBy(
                                () -> command("dropAll")
                                        .addArgumentValue(argument, value)
                                        .execute(),
                                argument)
                        .hasStackTraceContaining("Partita has no schemas"));

        assertThat(tables()).contains("others");
    }

    @Test
    void readsTheLockConsistently() {
        Sql[] query = SqlGeneratorFactory.getInstance()
                .generateSql(new SelectFromDatabaseChangeLogLockStatement("LOCKED"), new PartitaDatabase());

        assertThat(query[0].toSql()).startsWith("SELECT /*+ CONSISTENT */");
    }

    @Test
    void constraintsAndSequencesAreMadeDescribedAndDropped(@TempDir Path folder) throws LiquibaseException {
        for (int round = 0; round < 2; round++) {
            forget();
            command("update")
                    .addArgumentValue("changelogFile", "db/constraints.yaml")
                    .execute();
            assertThat(column("SELECT id FROM pets")).containsExactly("10");
            Path file = folder.resolve(round + ".yaml");
            command("generateChangelog")
                    .addArgumentValue("changelogFile", file.toString())
                    .execute();
            assertThat(file).content().contains("constraintName: kept_by", "constraintName: one_mail");
            command("dropAll").execute();
            assertThat(column("SHOW SEQUENCES")).isEmpty();
        }
    }

    @Test
    void theDialectPostgresqlRunsWhatAChangelogHasForPostgresql() throws LiquibaseException {
        for (int start = 0; start < 2; start++) {
            forget();
            command("update")
                    .addArgumentValue("url", POSTGRESQL_URL)
                    .addArgumentValue("changelogFile", "db/postgresql.yaml")
                    .execute();
        }
        assertThat(column("SELECT \"lastBody\" ->> 'a' FROM \"notes\"")).containsExactly("1");
        assertThat(column("SELECT entry FROM databasechangelog"))
                .as("the key that the adapter adds")
                .hasSize(2);

        command("dropAll")
                .addArgumentValue("url", POSTGRESQL_URL)
                .addArgumentValue("defaultSchemaName", "public")
                .execute();
        assertThat(tables()).doesNotContain("notes");
    }

    @Test
    void renamesAndComments() throws Exception {
        command("update").addArgumentValue("changelogFile", "db/renames.yaml").execute();

        assertThat(column("SELECT COUNT(*) FROM all_clients")).containsExactly("0");
        assertThat(column("SELECT NEXTVAL('client_ids')")).containsExactly("7");
        try (Connection connection = DriverManager.getConnection(URL)) {
            DatabaseMetaData metadata = connection.getMetaData();
            ResultSetExtractor<List<String>> remarks =
                    new RowMapperResultSetExtractor<>((row, number) -> row.getString("REMARKS"));
            assertThat(remarks.extractData(metadata.getTables(null, null, "clients", null)))
                    .containsExactly("Ada's buyers");
            assertThat(remarks.extractData(metadata.getColumns(null, null, "clients", "%")))
                    .containsExactly("from the start", "as invoiced");
        }
    }

    @Test
    void takesTheSchemaPublic() throws LiquibaseException {
        for (int start = 0; start < 2; start++) {
            forget();
            command("update").addArgumentValue("defaultSchemaName", "public").execute();
        }
        assertThat(tables()).contains("company");
        command("dropAll").addArgumentValue("defaultSchemaName", "public").execute();
        assertThat(tables()).doesNotContain("company");
    }
}
