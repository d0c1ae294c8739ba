package io.partita.engine.remote.client;

import io.partita.engine.api.request.Snapshot;
import io.partita.engine.remote.value.RequestJson;
import java.io.ByteArrayInputStream;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.awscore.AwsRequestOverrideConfiguration;
import software.amazon.awssdk.core.interceptor.Context;
import software.amazon.awssdk.core.interceptor.ExecutionAttribute;
import software.amazon.awssdk.core.interceptor.ExecutionAttributes;
import software.amazon.awssdk.core.interceptor.ExecutionInterceptor;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.http.SdkHttpRequest;
import software.amazon.awssdk.services.dynamodb.model.DynamoDbRequest;

/**
 * Sends a request that the SDK knows under the name of one that it does not: another {@code X-Amz-Target}, if need be
 * another body, and the same answer. It does so before the request is signed.
 */
public final class OtherTarget implements ExecutionInterceptor {
    /** With what the targets begin that only a Partita server knows. */
    private static final String OWN = "Partita_20261101.";

    /** The target of a request, where it is not that of the SDK. */
    private static final ExecutionAttribute<String> TARGET = new ExecutionAttribute<>("PartitaTarget");

    /** The body of a request, where it is not that of the SDK: JSON, which nobody changes any more. */
    private static final ExecutionAttribute<byte[]> BODY = new ExecutionAttribute<>("PartitaBody");

    /** Sends a request as one of Partita's own operations. */
    public static Consumer<AwsRequestOverrideConfiguration.Builder> own(String operation) {
        return call -> call.putExecutionAttribute(TARGET, OWN + operation);
    }

    /** The target of a request that the SDK knows as this operation. */
    static String of(String operation, DynamoDbRequest request) {
        return request.overrideConfiguration()
                .map(options -> options.executionAttributes().getAttribute(TARGET))
                .orElseGet(() -> "DynamoDB_20120810." + operation);
    }

    /** Makes a read use a snapshot, or leaves it as it is for null. */
    public static Consumer<AwsRequestOverrideConfiguration.Builder> in(@Nullable Snapshot snapshot) {
        return call -> {
            if (snapshot != null) {
                call.putHeader("X-Partita-Snapshot", snapshot.id());
            }
        };
    }

    /** The options of a read of the protocol in a snapshot; null for the current state. */
    public static @Nullable AwsRequestOverrideConfiguration reading(@Nullable Snapshot snapshot) {
        return snapshot == null ? null : built(in(snapshot));
    }

    public static AwsRequestOverrideConfiguration built(Consumer<AwsRequestOverrideConfiguration.Builder> options) {
        AwsRequestOverrideConfiguration.Builder call = AwsRequestOverrideConfiguration.builder();
        options.accept(call);
        return call.build();
    }

    /** One of Partita's own operations with another body. */
    public static Consumer<AwsRequestOverrideConfiguration.Builder> own(String operation, byte[] body) {
        return own(operation).andThen(withBody(body));
    }

    /** Sends a request with another body. */
    public static Consumer<AwsRequestOverrideConfiguration.Builder> withBody(byte[] body) {
        return call -> call.putExecutionAttribute(BODY, body);
    }

    /** The body with which a request is sent. */
    public static byte[] bodyOf(DynamoDbRequest request) {
        return request.overrideConfiguration()
                .map(options -> options.executionAttributes().getAttribute(BODY))
                .orElseGet(() -> RequestJson.of(request));
    }

    @Override
    public SdkHttpRequest modifyHttpRequest(Context.ModifyHttpRequest context, ExecutionAttributes attributes) {
        String target = attributes.getAttribute(TARGET);
        byte[] body = attributes.getAttribute(BODY);
        if (target == null && body == null) {
            return context.httpRequest();
        }
        SdkHttpRequest.Builder request = context.httpRequest().toBuilder();
        if (target != null) {
            request.putHeader("X-Amz-Target", target);
        }
        return body == null
                ? request.build()
                : request.putHeader("Content-Length", String.valueOf(body.length))
                        .build();
    }

    @Override
    public Optional<RequestBody> modifyHttpContent(Context.ModifyHttpRequest context, ExecutionAttributes attributes) {
        byte[] body = attributes.getAttribute(BODY);
        return body == null
                ? context.requestBody()
                : Optional.of(RequestBody.fromContentProvider(
                        () -> new ByteArrayInputStream(body), body.length, "application/x-amz-json-1.0"));
    }
}
