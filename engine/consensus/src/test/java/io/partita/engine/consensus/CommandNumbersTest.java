package io.partita.engine.consensus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.consensus.disk.GroupFailures;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

final class CommandNumbersTest {

    private static RaftProposal proposal(byte... command) {
        return new RaftProposal(
                "set-1", command, 1, Duration.ofSeconds(1), status -> GroupFailures.closed("set-1"), () -> {});
    }

    @Test
    void numbersGrowFromCommandToCommandAndFromEntryToEntry() {
        assertThat(CommandNumbers.of(7, 1)).isGreaterThan(CommandNumbers.of(7, 0));
        assertThat(CommandNumbers.last(7)).isEqualTo(CommandNumbers.of(7, CommandNumbers.MOST - 1));
        assertThat(CommandNumbers.of(8, 0)).isGreaterThan(CommandNumbers.last(7));
        assertThat(CommandNumbers.entry(CommandNumbers.last(7))).isEqualTo(7);
    }

    @Test
    void anEntryHasItsCommandsInTheirOrder() {
        ByteBuffer data = EntryEncoding.encode(List.of(proposal((byte) 1, (byte) 2), proposal(), proposal((byte) 3)));
        assertThat(EntryEncoding.decode(data)).containsExactly(new byte[] {1, 2}, new byte[0], new byte[] {3});
        assertThat(data.remaining()).isPositive();
    }

    @Test
    void whatIsNoEntryIsDamaged() {
        ByteBuffer data = EntryEncoding.encode(List.of(proposal((byte) 1, (byte) 2)));
        byte[] cut = new byte[data.remaining() - 1];
        data.get(cut);
        StoreException damaged =
                catchThrowableOfType(StoreException.class, () -> EntryEncoding.decode(ByteBuffer.wrap(cut)));
        assertThat(damaged.code()).isEqualTo(ErrorCode.CORRUPTION);
    }
}
