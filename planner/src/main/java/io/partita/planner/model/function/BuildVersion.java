package io.partita.planner.model.function;

import io.partita.engine.api.item.AttributeValue;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;

/** The result of VERSION(). The build writes the version into a resource. */
final class BuildVersion {
    static final AttributeValue TEXT = read();

    private BuildVersion() {}

    private static AttributeValue read() {
        try (InputStream resource = BuildVersion.class.getResourceAsStream("version.txt")) {
            return AttributeValue.of(new String(resource.readAllBytes(), StandardCharsets.UTF_8).strip());
        } catch (IOException unreadable) {
            throw new UncheckedIOException("the resource version.txt of the planner cannot be read", unreadable);
        }
    }
}
