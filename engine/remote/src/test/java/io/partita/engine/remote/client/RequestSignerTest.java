package io.partita.engine.remote.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.time.InstantSource;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;

class RequestSignerTest {
    @Test
    void signsByTheClockOfTheServerOnceItIsKnown() {
        RequestSigner signer = new RequestSigner(
                () -> AwsBasicCredentials.create("id", "secret"),
                "eu",
                InstantSource.fixed(Instant.parse("2026-01-01T23:30:00Z")));
        assertThat(signed(signer)).containsEntry("x-amz-date", "20260101T233000Z");

        signer.adjustTo("Fri, 02 Jan 2026 00:30:00 GMT");
        signer.adjustTo("");

        assertThat(signed(signer)).containsEntry("x-amz-date", "20260102T003000Z");
        assertThat(signed(signer).get("authorization")).contains("Credential=id/20260102/eu/dynamodb/aws4_request");
    }

    private static SortedMap<String, String> signed(RequestSigner signer) {
        SortedMap<String, String> headers = new TreeMap<>();
        signer.sign(headers, new byte[0]);
        return headers;
    }
}
