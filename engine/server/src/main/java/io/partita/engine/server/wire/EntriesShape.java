package io.partita.engine.server.wire;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.partita.engine.server.error.ServiceException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A list of structures that keeps its nulls, which {@link ListShape} skips: the entries of a transaction, which are told by their
 * place. An empty list in place of a structure is one without members.
 */
public final class EntriesShape implements Shape<List<EntriesShape.Entry>> {
    private final Structure element;
    private final int most;

    /**
     * A structure of the list.
     *
     * @param parameters what it has, or null if there is a null in its place
     */
    public record Entry(@Nullable Parameters parameters) {
        /** As the service prints a structure that breaks a constraint. */
        @Override
        public String toString() {
            return String.valueOf(parameters);
        }
    }

    /**
     * A list of such structures.
     *
     * @param most how many there may be. Of a longer list those behind one more are read and not kept, so that it is seen to be
     *     too long and does not fill the memory
     */
    public EntriesShape(Structure element, int most) {
        this.element = element;
        this.most = most;
    }

    @Override
    public List<Entry> read(JsonParser json) throws IOException {
        Beginning.ofList(json, Beginning.OF_MEMBER);
        List<Entry> elements = new ArrayList<>();
        while (json.nextToken() != JsonToken.END_ARRAY) {
            Entry entry = entry(json);
            if (elements.size() <= most) {
                elements.add(entry);
            }
        }
        return elements;
    }

    private Entry entry(JsonParser json) throws IOException {
        if (json.currentToken() == JsonToken.VALUE_NULL) {
            return new Entry(null);
        } else if (json.currentToken() != JsonToken.START_ARRAY) {
            return new Entry(element.read(json));
        } else if (json.nextToken() != JsonToken.END_ARRAY) {
            throw ServiceException.serialization(null);
        }
        return new Entry(element.empty(false));
    }

    @Override
    public void check(List<Entry> elements, Location location, Violations violations) {
        for (int i = 0; i < elements.size() && !violations.isFull(); i++) {
            Parameters parameters = elements.get(i).parameters();
            if (parameters != null) {
                element.check(parameters, location.element(i), violations);
            }
        }
    }
}
