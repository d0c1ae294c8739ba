package io.partita.engine.remote.http;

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
}
