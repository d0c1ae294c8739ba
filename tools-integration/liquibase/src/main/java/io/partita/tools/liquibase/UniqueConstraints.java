package io.partita.tools.liquibase;

import java.sql.DatabaseMetaData;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import liquibase.database.Database;
import liquibase.database.jvm.JdbcConnection;
import liquibase.exception.DatabaseException;
import liquibase.snapshot.DatabaseSnapshot;
import liquibase.snapshot.SnapshotGenerator;
import liquibase.snapshot.jvm.UniqueConstraintSnapshotGenerator;
import liquibase.structure.DatabaseObject;
import liquibase.structure.core.Column;
import liquibase.structure.core.Table;
import liquibase.structure.core.UniqueConstraint;
import org.jspecify.annotations.Nullable;

/** Finds unique constraints among the indexes of JDBC. Liquibase's own generator would look in INFORMATION_SCHEMA. */
@SuppressWarnings("unchecked") // Both the superclass and the array of classes have unchecked generic types.
public final class UniqueConstraints extends UniqueConstraintSnapshotGenerator {
    @Override
    public int getPriority(Class<? extends DatabaseObject> type, Database database) {
        return database instanceof PartitaDatabase ? super.getPriority(type, database) : PRIORITY_NONE;
    }

    @Override
    public Class<? extends SnapshotGenerator>[] replaces() {
        return (Class<? extends SnapshotGenerator>[]) new Class<?>[] {UniqueConstraintSnapshotGenerator.class};
    }

    @Override
    protected @Nullable DatabaseObject snapshotObject(DatabaseObject example, DatabaseSnapshot snapshot)
            throws DatabaseException {
        UniqueConstraint wanted = (UniqueConstraint) example;
        return wanted.getRelation() instanceof Table table
                ? of(table, snapshot).stream()
                        .filter(found -> wanted.getName() == null
                                ? found.getColumnNames().equalsIgnoreCase(wanted.getColumnNames())
                                : found.getName().equalsIgnoreCase(wanted.getName()))
                        .findFirst()
                        .orElse(null)
                : null;
    }

    @Override
    protected void addTo(DatabaseObject found, DatabaseSnapshot snapshot) throws DatabaseException {
        if (found instanceof Table table && snapshot.getSnapshotControl().shouldInclude(UniqueConstraint.class)) {
            table.getUniqueConstraints().addAll(of(table, snapshot));
        }
    }

    private static Collection<UniqueConstraint> of(Table table, DatabaseSnapshot snapshot) throws DatabaseException {
        DatabaseMetaData metadata = ((JdbcConnection) snapshot.getDatabase().getConnection()).getMetaData();
        Map<String, UniqueConstraint> byName = new LinkedHashMap<>();
        try (ResultSet columns = metadata.getIndexInfo(null, null, table.getName(), true, true);
                ResultSet key = metadata.getPrimaryKeys(null, null, table.getName())) {
            while (columns.next()) {
                UniqueConstraint unique = byName.computeIfAbsent(
                        columns.getString("INDEX_NAME"),
                        name -> new UniqueConstraint().setName(name).setRelation(table));
                unique.getColumns().add(new Column(columns.getString("COLUMN_NAME")).setRelation(table));
            }
            if (key.next()) {
                byName.remove(key.getString("PK_NAME"));
            }
        } catch (SQLException failure) {
            throw new DatabaseException(failure);
        }
        return byName.values();
    }
}
