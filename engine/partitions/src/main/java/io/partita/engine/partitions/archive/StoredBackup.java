package io.partita.engine.partitions.archive;

import io.partita.engine.api.backup.Backup;
import io.partita.engine.api.backup.BackupId;
import io.partita.engine.api.backup.SourceTable;
import io.partita.engine.api.document.StoredMap;
import io.partita.engine.api.table.TableSchema;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A backup with the place of its items. The database keeps this, and the archive has a copy for the day when the database is lost.
 *
 * @param table the id that the table had
 * @param chain null until the items are copied. That of a dropped table's backup is its history
 */
public record StoredBackup(
        Backup backup, int table, @Nullable SegmentChain chain) {
    private static final String BACKUPS = "backups/";
    private static final String FILE = "backup";

    public SourceTable source() {
        return Objects.requireNonNull(backup.source());
    }

    /** The beginning of the names of its own files. */
    public String folder() {
        return BACKUPS + backup.id().label() + "/" + table + "/";
    }

    /** The items of a complete backup. */
    public Replay replay(ArchiveFiles archive) {
        return Objects.requireNonNull(chain).replay(archive, TimedNames.micros(backup.created()));
    }

    public StoredBackup with(Backup.State state) {
        return new StoredBackup(backup.with(state), table, chain);
    }

    public StoredBackup withSchema(TableSchema schema) {
        return new StoredBackup(
                new Backup(
                        backup.id(),
                        backup.name(),
                        backup.state(),
                        backup.created(),
                        backup.expires(),
                        backup.bytes(),
                        source().withSchema(schema)),
                table,
                chain);
    }

    /** Writes backups that were made together. Each names all their tables, so that a lost one is noticed. */
    public static void write(ArchiveFiles archive, List<StoredBackup> together) {
        List<Document> names = together.stream()
                .map(stored -> new Document().with("name", stored.backup.id().table()))
                .toList();
        together.forEach(stored ->
                archive.write(stored.folder() + FILE, stored.document().with("together", names)));
    }

    /** The names of the tables that were backed up together with this one. */
    List<String> together(ArchiveFiles archive) {
        return archive.read(
                folder() + FILE,
                document -> document.documents("together").stream()
                        .map(each -> each.text("name"))
                        .toList());
    }

    /** The backups in an archive whose labels begin with a text, oldest first. */
    public static List<StoredBackup> in(ArchiveFiles archive, String label) {
        return archive.names(BACKUPS + label, "")
                .filter(name -> name.endsWith("/" + FILE))
                .map(name -> archive.read(name, StoredBackup::of))
                .toList();
    }

    public Document document() {
        return new Document()
                .with("label", backup.id().label())
                .with("name", backup.name())
                .with("state", backup.state().name())
                .with("created", backup.created())
                .with("expires", backup.expires())
                .with("bytes", backup.bytes())
                .with("source", source())
                .with("table", table)
                .with("chain", chain == null ? null : chain.document());
    }

    public static StoredBackup of(StoredMap document) {
        SourceTable source = Document.source(document, "source");
        Backup backup = new Backup(
                new BackupId(source.definition().name(), document.text("label")),
                document.text("name"),
                Backup.State.valueOf(document.text("state")),
                Document.time(document, "created"),
                document.has("expires") ? Document.time(document, "expires") : null,
                document.number("bytes"),
                source);
        return new StoredBackup(backup, document.integer("table"), SegmentChain.in(document, "chain"));
    }
}
