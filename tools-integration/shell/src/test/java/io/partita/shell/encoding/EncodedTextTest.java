package io.partita.shell.encoding;

import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.Reader;
import java.io.StringWriter;
import java.nio.charset.Charset;
import org.apache.commons.io.IOUtils;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class EncodedTextTest {
    private static final String TEXT = "id,name\nc1,Müller 😀 東京 \uFFFD\n";
    private static final Charset WINDOWS = Charset.forName("windows-1252");

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE", "UTF-32LE", "UTF-32BE"})
    void readsWhatTheByteOrderMarkSays(Charset encoding) throws IOException {
        assertThat(read(("\uFEFF" + TEXT).getBytes(encoding), null)).isEqualTo(TEXT);
        assertThat(read(("\uFEFF" + TEXT).getBytes(encoding), WINDOWS))
                .as("the mark goes before what the caller says")
                .isEqualTo(TEXT);
        assertThat(read("\uFEFF".getBytes(encoding), null)).isEmpty();
    }

    @Test
    void readsWhatTheCallerSaysAcrossBuffers() throws IOException {
        String text = "Jörg Weiß\n".repeat(10_000);
        String pairs = "x" + "😀".repeat(20_000);

        assertThat(read(text.getBytes(WINDOWS), WINDOWS)).isEqualTo(text);
        assertThat(read(pairs.getBytes(UTF_16LE), UTF_16LE)).isEqualTo(pairs);
        assertThat(read(pairs.getBytes(UTF_8), null)).isEqualTo(pairs);
    }

    @ParameterizedTest
    @ValueSource(strings = {"\n", "\r\n", "\r"})
    void refusesOtherBytesWithTheirLine(String lineBreak) {
        byte[] text = (("c1,Meier" + lineBreak).repeat(5_000) + "Özil").getBytes(WINDOWS);

        assertThatThrownBy(() -> read(text, null))
                .isInstanceOf(UnreadableFileException.class)
                .hasMessageStartingWith("line 5001 is not UTF-8 text")
                .hasMessageContaining("--encoding");
    }

    @Test
    void refusesWhatAnEncodingLacksAndACharacterThatIsCutOff() {
        assertThatThrownBy(() -> read(new byte[] {'a', '\n', (byte) 0x81}, WINDOWS))
                .hasMessageStartingWith("line 2 is not windows-1252 text");
        assertThatThrownBy(() -> read(new byte[] {'a', (byte) 0xC3}, null))
                .hasMessageStartingWith("line 1 is not UTF-8 text");
    }

    @Test
    void losesNoCharacterAroundAFault() throws IOException {
        Reader text = new EncodedText(new ByteArrayInputStream("a\nMüller\n".getBytes(WINDOWS)), null);
        StringWriter before = new StringWriter();

        assertThatThrownBy(() -> text.transferTo(before)).hasMessageStartingWith("line 2 ");
        assertThat(before).hasToString("a\nM");
        assertThat(IOUtils.toString(text)).isEqualTo("ller\n");
    }

    private static String read(byte[] content, @Nullable Charset declared) throws IOException {
        return IOUtils.toString(new EncodedText(new ByteArrayInputStream(content), declared));
    }
}
