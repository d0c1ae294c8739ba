package io.partita.tools.liquibase;

import liquibase.database.Database;
import liquibase.exception.DatabaseException;
import liquibase.snapshot.DatabaseSnapshot;
import liquibase.snapshot.SnapshotGenerator;
import liquibase.snapshot.jvm.SequenceSnapshotGenerator;
import liquibase.structure.DatabaseObject;
import liquibase.structure.core.Sequence;
import org.jspecify.annotations.Nullable;

/** Finds a sequence by its name, for preconditions. Snapshots list none, because those of identity columns belong to their tables. */
@SuppressWarnings("unchecked") // Both the superclass and the array of classes have unchecked generic types.
public final class SequenceLookup extends SequenceSnapshotGenerator {
    @Override
    public int getPriority(Class<? extends DatabaseObject> type, Database database) {
        return database instanceof PartitaDatabase ? super.getPriority(type, database) : PRIORITY_NONE;
    }

    @Override
    public Class<? extends SnapshotGenerator>[] replaces() {
        return (Class<? extends SnapshotGenerator>[]) new Class<?>[] {SequenceSnapshotGenerator.class};
    }

    @Override
    protected @Nullable DatabaseObject snapshotObject(DatabaseObject example, DatabaseSnapshot snapshot)
            throws DatabaseException {
        return ((PartitaDatabase) snapshot.getDatabase())
                .sequences().stream()
                        .filter(name -> name.equalsIgnoreCase(example.getName()))
                        .findFirst()
                        .map(name -> new Sequence().setName(name))
                        .orElse(null);
    }

    @Override
    protected void addTo(DatabaseObject schema, DatabaseSnapshot snapshot) {
        // A snapshot has no sequences.
    }
}
