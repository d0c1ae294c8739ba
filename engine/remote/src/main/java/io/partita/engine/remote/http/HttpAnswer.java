package io.partita.engine.remote.http;

import java.util.Locale;
import java.util.Map;

/**
 * A whole response. The array is not copied.
 *
 * @param headers by their names in lower case; repeated ones are joined by commas
 */
@SuppressWarnings("ArrayRecordComponent")
public record HttpAnswer(int status, Map<String, String> headers, byte[] body) {
    /** The value of a header, or the empty text. */
    public String header(String lowerCaseName) {
        return headers.getOrDefault(lowerCaseName, "");
    }

    /** The content type in lower case and without parameters, or the empty text. */
    public String mediaType() {
        String type = header("content-type");
        int end = type.indexOf(';');
        return (end < 0 ? type : type.substring(0, end)).trim().toLowerCase(Locale.ROOT);
    }
}
