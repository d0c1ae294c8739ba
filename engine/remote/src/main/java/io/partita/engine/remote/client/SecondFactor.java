package io.partita.engine.remote.client;

import io.partita.engine.api.endpoint.Credentials;
import io.partita.engine.remote.error.NoCredentials;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.auth.credentials.AwsSessionCredentials;
import software.amazon.awssdk.profiles.Profile;
import software.amazon.awssdk.profiles.ProfileFile;
import software.amazon.awssdk.profiles.ProfileFileSystemSetting;
import software.amazon.awssdk.services.sts.StsClient;
import software.amazon.awssdk.services.sts.model.StsException;

/** Trades the code of an MFA device for temporary credentials, which the SDK does not do for a profile. */
record SecondFactor(Credentials.WithCode coded, Function<Credentials, StsClient> grants)
        implements AwsCredentialsProvider {
    static final String SERIAL = "mfa_serial";

    /** A code works once, so all connections of this process that have it share its session. */
    private static final Map<Credentials.WithCode, AwsSessionCredentials> SESSIONS = new ConcurrentHashMap<>();

    /** The settings of the profile behind some credentials; none if there is no such profile. */
    static Map<String, String> profile(Credentials credentials) {
        if (credentials instanceof Credentials.AccessKey
                || credentials instanceof Credentials.Anonymous
                || credentials instanceof Credentials.Role) {
            return Map.of();
        }
        String name = credentials instanceof Credentials.Profile named
                ? named.name()
                : ProfileFileSystemSetting.AWS_PROFILE.getStringValueOrThrow();
        try {
            return ProfileFile.defaultProfileFile()
                    .profile(name)
                    .map(Profile::properties)
                    .orElse(Map.of());
        } catch (IllegalArgumentException | IllegalStateException | UncheckedIOException unreadable) {
            // The SDK reports that if it needs the file.
            return Map.of();
        }
    }

    @Override
    public AwsCredentials resolveCredentials() {
        AwsSessionCredentials session = SESSIONS.computeIfAbsent(coded, unused -> open());
        if (session.expirationTime().filter(Instant.now()::isAfter).isPresent()) {
            throw new NoCredentials("the session of the mfaCode has ended; connect again with a new code", null);
        }
        return session;
    }

    private AwsSessionCredentials open() {
        Credentials user = coded.source() instanceof Credentials.Role role ? role.source() : coded.source();
        Map<String, String> profile = profile(user);
        String serial = coded.serial().isEmpty() ? profile.get(SERIAL) : coded.serial();
        if (serial == null) {
            throw new NoCredentials(
                    "mfaCode needs its device: give the property mfaSerial, or a profile with an mfa_serial", null);
        }
        Credentials.Role wanted = coded.source() instanceof Credentials.Role role
                ? role
                : new Credentials.Role(
                        profile.getOrDefault("role_arn", ""),
                        user,
                        profile.getOrDefault("external_id", ""),
                        profile.getOrDefault("role_session_name", "partita"));
        Integer seconds = Optional.ofNullable(profile.get("duration_seconds"))
                .filter(text -> text.matches("\\d{1,6}"))
                .map(Integer::valueOf)
                .orElse(null);
        try (StsClient service = grants.apply(
                profile.containsKey("source_profile")
                        ? new Credentials.Profile(profile.get("source_profile"))
                        : user)) {
            var granted = wanted.arn().isEmpty()
                    ? service.getSessionToken(request -> request.serialNumber(serial)
                                    .tokenCode(coded.code().value())
                                    .durationSeconds(seconds))
                            .credentials()
                    : service.assumeRole(request -> CredentialSources.asked(request, wanted)
                                    .serialNumber(serial)
                                    .tokenCode(coded.code().value())
                                    .durationSeconds(seconds))
                            .credentials();
            return AwsSessionCredentials.builder()
                    .accessKeyId(granted.accessKeyId())
                    .secretAccessKey(granted.secretAccessKey())
                    .sessionToken(granted.sessionToken())
                    .expirationTime(granted.expiration())
                    .build();
        } catch (StsException refused) {
            throw new NoCredentials(
                    "the mfaCode was refused; a code works once, and for 30 seconds (" + refused.getMessage() + ")",
                    refused);
        }
    }
}
