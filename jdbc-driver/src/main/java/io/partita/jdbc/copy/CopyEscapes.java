package io.partita.jdbc.copy;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The backslash escapes of COPY's text format. */
final class CopyEscapes {
    private static final String LETTERS = "bfnrtv";
    private static final String CONTROLS = "\b\f\n\r\t\u000B";
    private static final Pattern ESCAPE =
            Pattern.compile("\\\\(?:([0-7]{1,3})|x(\\p{XDigit}{1,2})|(.))", Pattern.DOTALL);

    private CopyEscapes() {}

    static String encode(String value, char delimiter) {
        StringBuilder text = new StringBuilder(value.length());
        for (int i = 0; i < value.length(); i++) {
            char next = value.charAt(i);
            int control = CONTROLS.indexOf(next);
            if (control >= 0 || next == '\\' || next == delimiter) {
                text.append('\\');
            }
            text.append(control < 0 ? next : LETTERS.charAt(control));
        }
        return text.toString();
    }

    /** An octal or hexadecimal escape is one byte of UTF-8. */
    static String decode(String field) throws CharacterCodingException {
        if (field.indexOf('\\') < 0) {
            return field;
        }
        ByteArrayOutputStream bytes = new ByteArrayOutputStream(field.length());
        Matcher escape = ESCAPE.matcher(field);
        int plain = 0;
        while (escape.find()) {
            bytes.writeBytes(field.substring(plain, escape.start()).getBytes(StandardCharsets.UTF_8));
            plain = escape.end();
            if (escape.group(1) != null) {
                bytes.write(Integer.parseInt(escape.group(1), 8));
            } else if (escape.group(2) != null) {
                bytes.write(Integer.parseInt(escape.group(2), 16));
            } else if (LETTERS.contains(escape.group(3))) {
                bytes.write(CONTROLS.charAt(LETTERS.indexOf(escape.group(3))));
            } else {
                plain = escape.start(3);
            }
        }
        bytes.writeBytes(field.substring(plain).getBytes(StandardCharsets.UTF_8));
        return StandardCharsets.UTF_8
                .newDecoder()
                .decode(ByteBuffer.wrap(bytes.toByteArray()))
                .toString();
    }
}
