package io.partita.shell.trigger;

import io.partita.engine.api.stream.ChangeHandler;
import io.partita.engine.api.stream.StreamRecord;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * Posts each batch to a URL. A status other than 2xx is a failure; redirections are not followed.
 *
 * @param timeout for the connection, and for each wait for the answer
 * @param readsAnswer whether the body of the answer names failed changes
 */
public record PostTarget(URI url, Map<String, String> headers, Duration timeout, boolean readsAnswer)
        implements TriggerTarget {
    public PostTarget {
        headers = Map.copyOf(headers);
    }

    @Override
    public void deliver(List<StreamRecord> changes, Events events) throws IOException, ChangeHandler.FailedAt {
        byte[] batch = events.of(changes);
        HttpURLConnection connection = (HttpURLConnection) url.toURL().openConnection();
        int millis = (int) Math.min(Integer.MAX_VALUE, Math.max(1, timeout.toMillis()));
        connection.setConnectTimeout(millis);
        connection.setReadTimeout(millis);
        connection.setInstanceFollowRedirects(false);
        connection.setDoOutput(true);
        connection.setFixedLengthStreamingMode(batch.length);
        connection.setRequestProperty("Content-Type", "application/json");
        headers.forEach(connection::setRequestProperty);
        try (OutputStream body = connection.getOutputStream()) {
            body.write(batch);
        }
        int status = connection.getResponseCode();
        if (status / 100 != 2) {
            connection.disconnect();
            throw new IOException("the answer has the HTTP status " + status);
        }
        try (InputStream body = connection.getInputStream()) {
            byte[] answer = body.readNBytes(Events.MAX_ANSWER_BYTES);
            if (readsAnswer) {
                Events.checkAnswer(answer);
            }
        }
    }
}
