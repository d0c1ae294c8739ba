package io.partita.engine.server.transfer;

import com.fasterxml.jackson.core.JsonGenerator;
import io.partita.engine.api.backup.Job;
import io.partita.engine.api.backup.JobWork;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.objects.Buckets;
import io.partita.engine.api.objects.ObjectStore;
import io.partita.engine.api.table.IndexDefinition;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.api.validation.ItemValidation;
import io.partita.engine.server.call.Resources;
import io.partita.engine.server.files.ItemFile;
import io.partita.engine.server.protocol.JsonFormat;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.NoSuchFileException;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/** Reads the files of an import into its table. A bad item is counted and logged; a file that cannot be parsed ends at that place. */
record ImportWork(Buckets buckets, Resources resources) implements JobWork {
    private static final int MOST_LOGGED = 100;

    @Override
    public void run(Run run) {
        Job job = run.job();
        ObjectStore bucket = Transfer.bucket(buckets, job.request());
        TableDefinition table = Objects.requireNonNull(job.target());
        Map<String, AttributeType> keyTypes = new HashMap<>();
        Stream.concat(Stream.of(table.key()), table.indexes().stream().map(IndexDefinition::key))
                .forEach(
                        key -> key.attributes().forEach(attribute -> keyTypes.put(attribute.name(), attribute.type())));
        ItemFile.Form form = new ItemFile.Form(
                job.text(Imports.FORMAT.name()),
                job.text(Imports.COMPRESSION.name()),
                job.request().getOrDefault(Imports.DELIMITER.name(), ",").charAt(0),
                Imports.header(job),
                keyTypes);
        bucket.all(job.request().getOrDefault(Imports.PREFIX.name(), ""), "").forEach(object -> {
            try (InputStream bytes = bucket.open(object.key())) {
                if (bytes == null) {
                    throw new NoSuchFileException(object.key());
                }
                read(run, object.key(), new ItemFile(bytes, form), table);
            } catch (IOException e) {
                throw new StoreException(ErrorCode.UNAVAILABLE, "A file of the import cannot be read: " + e, e);
            }
        });
    }

    private void read(Run run, String key, ItemFile file, TableDefinition table) {
        for (long index = 0; ; index++) {
            long before = file.bytes();
            Item item;
            try {
                item = file.next();
                if (item == null) {
                    return;
                }
                check(table, item);
            } catch (IllegalArgumentException bad) {
                reject(run, key, index, bad);
                continue;
            } catch (IOException unparsable) {
                reject(run, key, index, unparsable);
                return;
            } finally {
                run.count(Transfer.BYTES, file.bytes() - before);
            }
            run.put(item);
            run.count(Job.ITEMS, 1);
        }
    }

    private static void check(TableDefinition table, Item item) {
        try {
            ItemValidation.checkPut(table, item);
        } catch (StoreException invalid) {
            throw new IllegalArgumentException(invalid.getMessage(), invalid);
        }
    }

    /** Logs the first errors in the form that they have in CloudWatch. */
    private void reject(Run run, String key, long index, Exception cause) {
        run.count(Imports.ERRORS, 1);
        Job job = run.job();
        if (job.count(Imports.ERRORS) > MOST_LOGGED) {
            return;
        }
        ByteArrayOutputStream line = new ByteArrayOutputStream();
        try (JsonGenerator json = JsonFormat.generator(line)) {
            json.writeStartObject();
            json.writeObjectFieldStart("itemS3Pointer");
            json.writeStringField("bucket", job.text(Transfer.BUCKET.name()));
            json.writeStringField("key", key);
            json.writeNumberField("itemIndex", index);
            json.writeEndObject();
            json.writeStringField("importArn", Transfer.IMPORT.arn(resources, job));
            json.writeFieldName("errorMessages");
            json.writeArray(new String[] {String.valueOf(cause.getMessage())}, 0, 1);
            json.writeEndObject();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        System.getLogger(ImportWork.class.getName())
                .log(System.Logger.Level.WARNING, line.toString(StandardCharsets.UTF_8));
    }
}
