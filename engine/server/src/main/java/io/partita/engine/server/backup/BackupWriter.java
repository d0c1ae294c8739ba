package io.partita.engine.server.backup;

import com.fasterxml.jackson.core.JsonGenerator;
import io.partita.engine.api.backup.Backup;
import io.partita.engine.api.backup.SourceTable;
import io.partita.engine.api.table.StreamView;
import io.partita.engine.api.table.TableSettings;
import io.partita.engine.server.call.Resources;
import io.partita.engine.server.table.DescriptionWriter;
import io.partita.engine.server.table.TableParts;
import java.io.IOException;
import java.util.Objects;

/** Backups as answers describe them. Each method writes the members of an object. */
record BackupWriter(Resources resources, DescriptionWriter tables) {
    void details(JsonGenerator json, Backup backup) throws IOException {
        json.writeStringField("BackupArn", resources.backup(backup.id()));
        json.writeStringField("BackupName", backup.name());
        json.writeNumberField("BackupSizeBytes", backup.bytes());
        json.writeStringField("BackupStatus", backup.state().name());
        json.writeStringField("BackupType", backup.type());
        DescriptionWriter.writeTime(json, "BackupCreationDateTime", backup.created());
        DescriptionWriter.writeTime(json, "BackupExpiryDateTime", backup.expires());
    }

    void summary(JsonGenerator json, Backup backup) throws IOException {
        json.writeStringField("TableName", backup.id().table());
        identity(json, backup);
        details(json, backup);
    }

    private void identity(JsonGenerator json, Backup backup) throws IOException {
        json.writeStringField(
                "TableId", tables.identity(backup.id().table(), source(backup).created()));
        json.writeStringField("TableArn", resources.table(backup.id().table()));
    }

    private static SourceTable source(Backup backup) {
        return Objects.requireNonNull(backup.source());
    }

    void description(JsonGenerator json, Backup backup) throws IOException {
        SourceTable source = source(backup);
        json.writeObjectFieldStart("BackupDetails");
        details(json, backup);
        json.writeEndObject();
        json.writeObjectFieldStart("SourceTableDetails");
        TableParts.writeBasics(json, source.definition());
        identity(json, backup);
        json.writeNumberField("TableSizeBytes", backup.bytes());
        json.writeNumberField("ItemCount", source.items());
        DescriptionWriter.writeTime(json, "TableCreationDateTime", source.created());
        TableParts.writeUnits(
                json,
                Objects.requireNonNullElse(
                        source.definition().settings().throughput(), new TableSettings.Throughput(0, 0)));
        json.writeEndObject();
        json.writeObjectFieldStart("SourceTableFeatureDetails");
        features(json, source);
        json.writeEndObject();
    }

    private static void features(JsonGenerator json, SourceTable source) throws IOException {
        TableParts.writeIndexes(json, source.definition());
        StreamView view = source.definition().settings().stream().view();
        if (view != null) {
            json.writeObjectFieldStart("StreamDescription");
            json.writeBooleanField("StreamEnabled", true);
            json.writeStringField("StreamViewType", view.name());
            json.writeEndObject();
        }
        if (source.expiry() != null) {
            json.writeObjectFieldStart("TimeToLiveDescription");
            json.writeStringField("TimeToLiveStatus", "ENABLED");
            json.writeStringField("AttributeName", source.expiry());
            json.writeEndObject();
        }
    }
}
