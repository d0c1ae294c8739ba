package io.partita.engine.api.objects;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.partita.engine.api.contract.ObjectStoreContract;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class DirectoryObjectsTest implements ObjectStoreContract {
    @TempDir
    Path directory;

    @Override
    public ObjectStore objects() {
        return ObjectStores.at(directory.resolve("bucket").toString());
    }

    private static ErrorCode refusal(ThrowingCallable call) {
        return catchThrowableOfType(StoreException.class, call).code();
    }

    @Test
    void noKeyLeadsOutside() throws IOException {
        Path secret = Files.writeString(
                Files.createDirectory(directory.resolve("outside")).resolve("secret"), "x");
        objects().put("own", new byte[1]);
        Files.createSymbolicLink(directory.resolve("bucket/folder"), secret.getParent());
        Files.createSymbolicLink(directory.resolve("bucket/file"), secret);

        for (String key : List.of(
                "../outside/secret",
                "a/../../outside/secret",
                secret.toString(),
                "a//b",
                "./own",
                "a/",
                "",
                "a\0b",
                "n".repeat(300))) {
            assertThat(refusal(() -> objects().open(key))).as(key).isEqualTo(ErrorCode.VALIDATION);
            assertThat(refusal(() -> objects().put(key, new byte[1]))).as(key).isEqualTo(ErrorCode.VALIDATION);
            assertThat(refusal(() -> objects().delete(List.of(key)))).as(key).isEqualTo(ErrorCode.VALIDATION);
        }
        for (String key : List.of("folder/secret", "folder/new", "file")) {
            assertThat(refusal(() -> objects().open(key))).isEqualTo(ErrorCode.ACCESS_DENIED);
            assertThat(refusal(() -> objects().put(key, new byte[1]))).isEqualTo(ErrorCode.ACCESS_DENIED);
        }
        assertThat(objects().list("", "")).extracting(ObjectStore.Listed::key).containsExactly("own");
        assertThat(objects().list("../", "")).isEmpty();
        assertThat(objects().list("folder/", "")).isEmpty();
    }

    @Test
    void onlyAFolderIsABucket() throws IOException {
        Path buckets = Files.createDirectories(directory.resolve("buckets/one")).getParent();
        Files.createSymbolicLink(buckets.resolve("link"), directory);
        Buckets all = ObjectStores.buckets(buckets.toString());

        all.bucket("one", Buckets.Terms.NONE).put("a", new byte[1]);
        assertThat(buckets.resolve("one/a")).exists();
        for (String name : List.of("two", "link", "..", ".", "one/..", directory.toString())) {
            assertThat(refusal(() -> all.bucket(name, Buckets.Terms.NONE)))
                    .as(name)
                    .isEqualTo(ErrorCode.RESOURCE_NOT_FOUND);
        }
    }

    @Test
    void aListingHasPages() throws IOException {
        Path folder = Files.createDirectories(directory.resolve("bucket/many"));
        for (int i = 0; i <= ObjectStore.PAGE; i++) {
            Files.createFile(folder.resolve("n" + i));
        }
        assertThat(objects().list("many", "")).hasSize(ObjectStore.PAGE);
        assertThat(objects().all("many", "")).hasSize(ObjectStore.PAGE + 1);
        objects().deleteWhile("many", key -> true);
        assertThat(folder).doesNotExist();
    }

    @Test
    void anAddressWithoutItsClientNamesTheCure() {
        assertThatThrownBy(() -> ObjectStores.at("gs://bucket")).hasMessageContaining("begins with s3://");
        assertThatThrownBy(() -> ObjectStores.buckets(directory.resolve("none").toString()))
                .hasMessageContaining("create it");
    }
}
