package io.partita.engine.server.stream;

import io.partita.engine.api.stream.StreamId;
import io.partita.engine.api.table.StreamView;
import io.partita.engine.server.error.ErrorType;
import io.partita.engine.server.error.ServiceException;
import java.time.Duration;
import java.time.Instant;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * An iterator as clients get it: {@code ARN|1|} and the other parts. It grants nothing, because each request is checked against the ARN.
 *
 * @param view of the stream, which each record names
 * @param ofStore the iterator of the store
 */
record ShardIterator(String arn, StreamView view, Instant issued, String ofStore) {
    private static final Duration LIFE = Duration.ofMinutes(15);
    private static final String INVALID = "Invalid ShardIterator";
    private static final Pattern FORM =
            Pattern.compile("([^|]+)\\|1\\|(KEYS_ONLY|(?:NEW|OLD)_IMAGE|NEW_AND_OLD_IMAGES)\\.([0-9]{1,15})\\.(.+)");

    /** @throws ServiceException VALIDATION */
    static ShardIterator parse(String text) {
        Matcher parts = FORM.matcher(text);
        if (!parts.matches()) {
            throw ServiceException.validation(INVALID);
        }
        StreamId unused = StreamMembers.stream(parts.group(1), INVALID);
        return new ShardIterator(
                parts.group(1),
                StreamView.valueOf(parts.group(2)),
                Instant.ofEpochMilli(Long.parseLong(parts.group(3))),
                parts.group(4));
    }

    String text() {
        return arn + "|1|" + view + "." + issued.toEpochMilli() + "." + ofStore;
    }

    /** @throws ServiceException EXPIRED_ITERATOR */
    void checkAge(Instant now) {
        if (issued.plus(LIFE).isBefore(now)) {
            throw new ServiceException(
                    ErrorType.EXPIRED_ITERATOR,
                    "Iterator expired. It was made at " + issued + " and holds for " + LIFE.toMinutes()
                            + " minutes; get a new one after the last sequence number that was read");
        }
    }
}
