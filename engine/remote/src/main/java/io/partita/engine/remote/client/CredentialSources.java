package io.partita.engine.remote.client;

import io.partita.engine.api.endpoint.Credentials;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.remote.error.NoCredentials;
import java.util.Map;
import software.amazon.awssdk.auth.credentials.AnonymousCredentialsProvider;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProviderChain;
import software.amazon.awssdk.auth.credentials.AwsSessionCredentials;
import software.amazon.awssdk.auth.credentials.DefaultCredentialsProvider;
import software.amazon.awssdk.auth.credentials.EnvironmentVariableCredentialsProvider;
import software.amazon.awssdk.auth.credentials.ProfileCredentialsProvider;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.auth.credentials.SystemPropertyCredentialsProvider;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.http.SdkHttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.sts.StsClient;
import software.amazon.awssdk.services.sts.auth.StsAssumeRoleCredentialsProvider;
import software.amazon.awssdk.services.sts.model.AssumeRoleRequest;

/** Where the SDK takes credentials from. */
final class CredentialSources {
    private CredentialSources() {}

    /**
     * @param region of the service that grants roles
     * @throws StoreException VALIDATION if an access key is empty
     */
    static AwsCredentialsProvider of(Credentials credentials, Region region, SdkHttpClient http) {
        return credentials instanceof Credentials.WithCode coded
                ? new SecondFactor(coded, source -> grants(source, region, http))
                : advising(credentials, withoutCode(credentials, region, http));
    }

    /** Names the cure if a profile gives no credentials because it needs a code or a login. */
    private static AwsCredentialsProvider advising(Credentials credentials, AwsCredentialsProvider provider) {
        Map<String, String> profile = SecondFactor.profile(credentials);
        String cure;
        if (profile.containsKey(SecondFactor.SERIAL)) {
            cure = "the profile has an mfa_serial, so give the present code of that device as the property mfaCode";
        } else if (profile.containsKey("sso_account_id")) {
            cure = "the login of the profile is missing or has expired; run aws sso login"
                    + (credentials instanceof Credentials.Profile named ? " --profile " + named.name() : "")
                    + ", and repeat the statement";
        } else {
            return provider;
        }
        return () -> {
            try {
                return provider.resolveCredentials();
            } catch (SdkException refused) {
                throw new NoCredentials(cure + " (" + refused.getMessage() + ")", refused);
            }
        };
    }

    private static StsClient grants(Credentials source, Region region, SdkHttpClient http) {
        return StsClient.builder()
                .httpClient(http)
                .region(region)
                .credentialsProvider(of(source, region, http))
                .build();
    }

    private static AwsCredentialsProvider withoutCode(Credentials credentials, Region region, SdkHttpClient http) {
        if (credentials instanceof Credentials.AccessKey key) {
            return accessKey(key);
        } else if (credentials instanceof Credentials.Profile profile) {
            return new NamedCredentials(
                    "the profile " + profile.name(), ProfileCredentialsProvider.create(profile.name()));
        } else if (credentials instanceof Credentials.Chain) {
            return DefaultCredentialsProvider.builder().build();
        } else if (credentials instanceof Credentials.LocalChain) {
            return AwsCredentialsProviderChain.of(
                    SystemPropertyCredentialsProvider.create(),
                    EnvironmentVariableCredentialsProvider.create(),
                    ProfileCredentialsProvider.create());
        } else if (credentials instanceof Credentials.Role role) {

            return new NamedCredentials(
                    "the role " + role.arn(),
                    StsAssumeRoleCredentialsProvider.builder()
                            .stsClient(grants(role.source(), region, http))
                            .refreshRequest(request -> asked(request, role))
                            .build());
        }
        return AnonymousCredentialsProvider.create();
    }

    static AssumeRoleRequest.Builder asked(AssumeRoleRequest.Builder request, Credentials.Role role) {
        return request.roleArn(role.arn())
                .roleSessionName(role.sessionName())
                .externalId(role.externalId().isEmpty() ? null : role.externalId());
    }

    private static AwsCredentialsProvider accessKey(Credentials.AccessKey key) {
        if (key.id().isBlank() || key.secret().value().isBlank()) {
            throw StoreException.validation(
                    "an access key has an id (user) and a secret (password); one of them is empty");
        }
        return StaticCredentialsProvider.create(
                key.sessionToken() == null
                        ? AwsBasicCredentials.create(key.id(), key.secret().value())
                        : AwsSessionCredentials.create(
                                key.id(),
                                key.secret().value(),
                                key.sessionToken().value()));
    }
}
