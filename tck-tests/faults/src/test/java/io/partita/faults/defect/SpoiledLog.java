package io.partita.faults.defect;

import io.partita.engine.api.objects.ObjectStore;
import java.io.InputStream;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The object store spoils some data files of a log, and says that it has stored them. */
public enum SpoiledLog implements Defect {
    MISSING,
    DOUBLED,
    CUT_SHORT;

    @Override
    public ObjectStore archive(ObjectStore sound) {
        return new ObjectStore() {
            private byte @Nullable [] earlier;

            @Override
            public void put(String key, byte[] bytes) {
                boolean isOfLog = key.contains("/log/") && key.endsWith(".0");
                byte[] other = isOfLog ? earlier : null;
                earlier = isOfLog ? bytes : earlier;
                if (other == null) {
                    sound.put(key, bytes);
                } else if (SpoiledLog.this != MISSING) {
                    sound.put(key, SpoiledLog.this == DOUBLED ? other : Arrays.copyOf(bytes, bytes.length / 2));
                }
            }

            @Override
            public @Nullable InputStream open(String key) {
                return sound.open(key);
            }

            @Override
            public List<Listed> list(String prefix, String after) {
                return sound.list(prefix, after);
            }

            @Override
            public void delete(List<String> keys) {
                sound.delete(keys);
            }

            @Override
            public String location() {
                return sound.location();
            }
        };
    }
}
