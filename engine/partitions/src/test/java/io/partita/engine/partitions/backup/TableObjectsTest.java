package io.partita.engine.partitions.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.StoreLocation;
import io.partita.engine.api.contract.ObjectStoreContract;
import io.partita.engine.api.objects.ObjectStore;
import io.partita.engine.partitions.embedded.EmbeddedItemStoreProvider;
import java.util.SplittableRandom;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class TableObjectsTest implements ObjectStoreContract {
    private final ItemStore store = new EmbeddedItemStoreProvider().open(new StoreLocation.Memory());
    private final ObjectStore objects =
            ((BackupService) store.backups()).files().objects();

    @AfterEach
    void close() {
        store.close();
    }

    @Override
    public ObjectStore objects() {
        return objects;
    }

    @Test
    void anObjectMayBeLargerThanAnItem() {
        byte[] bytes = new byte[3_000_001];
        new SplittableRandom(1).nextBytes(bytes);
        objects.put("large", bytes);

        assertThat(objects.get("large", Integer.MAX_VALUE)).isEqualTo(bytes);
    }
}
