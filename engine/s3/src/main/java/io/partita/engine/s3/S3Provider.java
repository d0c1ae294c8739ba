package io.partita.engine.s3;

import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.objects.Buckets;
import io.partita.engine.api.objects.ObjectStore;
import io.partita.engine.api.objects.ObjectStoreProvider;
import java.net.URI;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import software.amazon.awssdk.core.checksums.RequestChecksumCalculation;
import software.amazon.awssdk.core.checksums.ResponseChecksumValidation;
import software.amazon.awssdk.core.exception.SdkClientException;
import software.amazon.awssdk.http.apache5.Apache5HttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.LegacyMd5Plugin;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.S3ClientBuilder;

/**
 * Opens {@code s3://bucket/prefix?endpoint=URL&region=NAME}; both parameters may be left out. Credentials, and what is left out, come from the SDK's
 * usual places: the environment, profiles and roles. So no secret is part of an address.
 */
public final class S3Provider implements ObjectStoreProvider {
    private static final Duration CONNECT = Duration.ofSeconds(5);
    private static final Duration SILENCE = Duration.ofSeconds(30);

    @Override
    public String scheme() {
        return "s3";
    }

    @Override
    public ObjectStore open(URI address) {
        return open(address, SILENCE);
    }

    /** @param silence after which a request is given up and sent again */
    static ObjectStore open(URI address, Duration silence) {
        String bucket = address.getAuthority();
        if (bucket == null || bucket.contains("@") || bucket.contains(":")) {
            throw StoreException.validation(
                    "The address of an archive is s3://BUCKET/PREFIX?endpoint=URL. Give the credentials in AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY, or in a profile");
        }
        String prefix = address.getPath().replaceAll("^/+|/+$", "");
        S3Client client = client(address, silence);
        return new S3Objects(client, bucket, prefix.isEmpty() ? "" : prefix + "/", Buckets.Terms.NONE, client::close);
    }

    @Override
    public Buckets buckets(URI address) {
        if (address.getAuthority() != null || address.getPath().length() > 1) {
            throw StoreException.validation(
                    "Requests name their buckets themselves; write s3:// or s3://?endpoint=URL");
        }
        S3Client client = client(address, SILENCE);
        return new Buckets() {
            @Override
            public ObjectStore bucket(String name, Terms terms) {
                return new S3Objects(client, name, "", terms, () -> {});
            }

            @Override
            public boolean takesTerms() {
                return true;
            }

            @Override
            public void close() {
                client.close();
            }
        };
    }

    private static S3Client client(URI address, Duration silence) {
        // Compatible services refuse the checksums that the SDK adds by default. Requests carry MD5 instead.
        S3ClientBuilder builder = S3Client.builder()
                .requestChecksumCalculation(RequestChecksumCalculation.WHEN_REQUIRED)
                .responseChecksumValidation(ResponseChecksumValidation.WHEN_REQUIRED)
                .addPlugin(LegacyMd5Plugin.create())
                .httpClientBuilder(
                        Apache5HttpClient.builder().connectionTimeout(CONNECT).socketTimeout(silence));
        Map<String, String> parameters = parameters(address);
        String endpoint = parameters.get("endpoint");
        String region = parameters.getOrDefault("region", endpoint == null ? null : "us-east-1");
        try {
            if (endpoint != null) {
                builder.endpointOverride(endpoint(endpoint)).forcePathStyle(true);
            }
            return (region == null ? builder : builder.region(Region.of(region))).build();
        } catch (SdkClientException | IllegalArgumentException e) {
            throw new StoreException(
                    ErrorCode.VALIDATION,
                    "No region is known for S3; add ?region=NAME to the address, or set AWS_REGION",
                    e);
        }
    }

    private static Map<String, String> parameters(URI address) {
        Map<String, String> parameters = new HashMap<>();
        for (String parameter :
                address.getQuery() == null ? new String[0] : address.getQuery().split("&", -1)) {
            String[] parts = parameter.split("=", 2);
            if (parts.length < 2 || !List.of("endpoint", "region").contains(parts[0])) {
                throw StoreException.validation("An address of S3 takes endpoint=URL and region=NAME, not " + parts[0]);
            }
            parameters.put(parts[0], parts[1]);
        }
        return parameters;
    }

    private static URI endpoint(String text) {
        if (!text.matches("https?://[\\w.:\\[\\]-]+(/[\\w./-]*)?")) {
            throw StoreException.validation("The endpoint of S3 is a URL such as http://127.0.0.1:9000");
        }
        return URI.create(text);
    }
}
