package io.partita.engine.api.region;

import io.partita.engine.api.document.StoredMap;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.table.TableDescription;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The replica of a table in another region, as this region sees it.
 *
 * @param lag the age of the oldest change that it may lack; null if that is not known
 * @param conflicts how many changes of this region have lost against later ones there
 * @param problem why it gets no changes now, or null
 */
public record RegionReplica(
        String region,
        State state,
        @Nullable Duration lag,
        long conflicts,
        @Nullable String problem) {

    /** What is being sent. */
    public enum State {
        /** All items. */
        COPYING,
        /** The changes. */
        ACTIVE,
        /** Nothing, because of a problem. */
        STALLED
    }

    /** A replica of which only the description of the table is known. */
    public static RegionReplica described(String region, TableDescription.Status status) {
        return new RegionReplica(
                region, status == TableDescription.Status.CREATING ? State.COPYING : State.ACTIVE, null, 0, null);
    }

    /** Some replicas as a document. */
    public static Item encode(List<RegionReplica> replicas) {
        return Item.of(Map.of(
                "replicas",
                AttributeValue.of(replicas.stream().map(RegionReplica::encode).toList())));
    }

    private AttributeValue encode() {
        return AttributeValue.of(Map.of(
                "region",
                AttributeValue.of(region),
                "state",
                AttributeValue.of(state.name()),
                "lagMillis",
                AttributeValue.of(lag == null ? -1 : lag.toMillis()),
                "conflicts",
                AttributeValue.of(conflicts),
                "problem",
                AttributeValue.of(problem == null ? "" : problem)));
    }

    /** The replicas of a document. It throws IllegalArgumentException if the document is something else. */
    public static List<RegionReplica> decode(StoredMap document) {
        return document.documents("replicas").stream()
                .map(each -> new RegionReplica(
                        each.text("region"),
                        State.valueOf(each.text("state")),
                        each.number("lagMillis") < 0 ? null : Duration.ofMillis(each.number("lagMillis")),
                        each.number("conflicts"),
                        each.text("problem").isEmpty() ? null : each.text("problem")))
                .toList();
    }
}
