package io.partita.session.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.partita.planner.values.error.QueryException;
import io.partita.session.wire.RecordCodec.Kind;
import org.junit.jupiter.api.Test;

/** Two releases exchange messages after the later one has renamed, reordered and extended its types. */
class AdditionsTest {
    sealed interface Former {
        enum Level {
            LOW,
            HIGH
        }

        record Run(String text, Level level) implements Former {}
    }

    sealed interface Later {
        enum Grade {
            HIGHEST,
            HIGH,
            UNHEARD,
            LOW
        }

        record Pause() implements Later {}

        record Run(int priority, Grade level, String text) implements Later {}
    }

    private static final Layout FORMER = Layout.from(1)
            .with(Former.class, "Run")
            .with(Former.Run.class, "text level")
            .with(Former.Level.class, "LOW HIGH");
    private static final Layout INCOMPLETE = Layout.from(1)
            .with(Later.class, "Run")
            .with(Later.Run.class, "text level")
            .with(Later.Grade.class, "LOW HIGH")
            .adding(2, Later.class, "Pause", null)
            .adding(2, Later.Grade.class, "HIGHEST", Later.Grade.HIGH)
            .adding(2, Later.Grade.class, "UNHEARD", null);
    private static final Layout LATER = INCOMPLETE.adding(2, Later.Run.class, "priority", 1);

    private static RecordCodec<Former> former(Kind kind) {
        return new RecordCodec<>(FORMER, 1, Former.class, kind);
    }

    private static RecordCodec<Later> later(int revision, Kind kind) {
        return new RecordCodec<>(LATER, revision, Later.class, kind);
    }

    private static <A, B> B send(A message, RecordCodec<A> writer, RecordCodec<B> reader) {
        return reader.read(writer.write(message, writer.recentParts(0)), reader.recentParts(0), count -> {});
    }

    private static Former toFormer(Later message, Kind kind) {
        return send(message, later(1, kind), former(kind));
    }

    @Test
    void anOlderRequestImpliesTheNewComponent() {
        assertThat(send(new Former.Run("a", Former.Level.LOW), former(Kind.REQUEST), later(1, Kind.REQUEST)))
                .isEqualTo(new Later.Run(1, Later.Grade.LOW, "a"));
    }

    @Test
    void anOlderServerGetsOnlyRequestsThatKeepTheirMeaning() {
        assertThat(toFormer(new Later.Run(1, Later.Grade.LOW, "a"), Kind.REQUEST))
                .isEqualTo(new Former.Run("a", Former.Level.LOW));
        assertThatThrownBy(() -> toFormer(new Later.Run(2, Later.Grade.LOW, "a"), Kind.REQUEST))
                .isInstanceOf(QueryException.class)
                .hasMessageContainingAll("the server", "lack priority", "execution=driver");
        assertThatThrownBy(() -> toFormer(new Later.Pause(), Kind.REQUEST)).hasMessageContaining("lack Pause");
    }

    @Test
    void anOlderDriverGetsWhatItKnowsOfAReply() {
        assertThat(toFormer(new Later.Run(2, Later.Grade.HIGHEST, "a"), Kind.REPLY))
                .isEqualTo(new Former.Run("a", Former.Level.HIGH));
        assertThatThrownBy(() -> toFormer(new Later.Run(1, Later.Grade.UNHEARD, "a"), Kind.REPLY))
                .hasMessageContainingAll("the driver", "lack UNHEARD");
    }

    @Test
    void theNewRevisionCarriesEveryAddition() {
        RecordCodec<Later> codec = later(LATER.newest(), Kind.REQUEST);
        for (Later.Grade grade : Later.Grade.values()) {
            assertThat(send(new Later.Run(2, grade, "a"), codec, codec)).isEqualTo(new Later.Run(2, grade, "a"));
        }
        assertThat(send(new Later.Pause(), codec, codec)).isEqualTo(new Later.Pause());
    }

    @Test
    void aMemberWithoutARevisionIsReported() {
        assertThatThrownBy(() -> new RecordCodec<>(INCOMPLETE, 2, Later.class, Kind.REQUEST))
                .hasMessageContainingAll("priority", "next revision");
    }
}
