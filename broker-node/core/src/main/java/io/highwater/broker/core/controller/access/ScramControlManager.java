package io.highwater.broker.core.controller.access;

import io.highwater.broker.core.controller.image.MetadataImage;
import io.highwater.broker.core.controller.image.MetadataRecord;
import io.highwater.broker.core.controller.result.ApiError;
import io.highwater.broker.core.controller.result.ControllerResult;
import io.highwater.broker.core.controller.security.SecurityImage;
import io.highwater.broker.core.controller.security.SecurityImage.ScramUser;
import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.protocol.message.AlterUserScramCredentialsRequest;
import io.highwater.broker.protocol.message.AlterUserScramCredentialsRequest.ScramCredentialUpsertion;
import io.highwater.broker.protocol.message.AlterUserScramCredentialsResponse;
import io.highwater.broker.protocol.message.AlterUserScramCredentialsResponse.AlterUserScramCredentialsResult;
import io.highwater.broker.protocol.message.DescribeUserScramCredentialsRequest;
import io.highwater.broker.protocol.message.DescribeUserScramCredentialsResponse;
import io.highwater.broker.protocol.message.DescribeUserScramCredentialsResponse.DescribeUserScramCredentialsResult;
import io.highwater.broker.protocol.metadata.RemoveUserScramCredentialRecord;
import io.highwater.broker.protocol.metadata.UserScramCredentialRecord;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/// Changes and lists SCRAM credentials. Source: KIP-554.
///
/// @param derivation derives the keys that are stored from a salted password
public record ScramControlManager(Function<ScramCredentialUpsertion, UserScramCredentialRecord> derivation) {
    public static final int MIN_ITERATIONS = 4_096;
    public static final int MAX_ITERATIONS = 16_384;
    private static final int MAX_CREDENTIALS = 50_000;
    private static final int MAX_NAME_AND_SALT = 512;
    private static final List<Byte> MECHANISMS = List.of((byte) 1, (byte) 2);

    /// Handles AlterUserScramCredentials. A request may change each user only once.
    public ControllerResult<AlterUserScramCredentialsResponse> alter(
            MetadataImage image, AlterUserScramCredentialsRequest request) {
        var stored = image.security().credentials();
        var refusals = new LinkedHashMap<String, Optional<ApiError>>();
        var records = new LinkedHashMap<String, MetadataRecord>();
        var twice =
                refuse(ErrorCode.DUPLICATE_RESOURCE, "A user credential cannot be altered twice in the same request");
        for (var deletion : request.deletions()) {
            var user = new ScramUser(deletion.name(), deletion.mechanism());
            var refusal = check(user, refusals.size())
                    .or(() -> stored.containsKey(user)
                            ? Optional.empty()
                            : refuse(
                                    ErrorCode.RESOURCE_NOT_FOUND,
                                    "Attempt to delete a user credential that does not exist"));
            refusals.merge(user.name(), refusal, (_, _) -> twice);
            records.put(
                    user.name(),
                    MetadataRecord.of(new RemoveUserScramCredentialRecord()
                            .name(user.name())
                            .mechanism(user.mechanism())));
        }
        for (var upsertion : request.upsertions()) {
            var user = new ScramUser(upsertion.name(), upsertion.mechanism());
            boolean hasRoom = stored.containsKey(user) || stored.size() + records.size() < MAX_CREDENTIALS;
            var refusal = check(user, refusals.size()).or(() -> check(upsertion, hasRoom));
            refusals.merge(user.name(), refusal, (_, _) -> twice);
            if (refusal.isEmpty()) {
                records.put(user.name(), MetadataRecord.of(derivation.apply(upsertion)));
            }
        }
        var response = new AlterUserScramCredentialsResponse();
        refusals.forEach((user, refusal) -> {
            var result = new AlterUserScramCredentialsResult().user(user).errorMessage(null);
            refusal.ifPresent(why -> {
                records.remove(user);
                result.errorCode(why.error().code()).errorMessage(why.message());
            });
            response.results().add(result);
        });
        return new ControllerResult<>(List.copyOf(records.values()), response);
    }

    private static Optional<ApiError> check(ScramUser user, int earlierChanges) {
        if (earlierChanges >= MetadataRecord.MAX_PER_BATCH) {
            return refuse(
                    ErrorCode.POLICY_VIOLATION,
                    "A request changes at most %s users".formatted(MetadataRecord.MAX_PER_BATCH));
        }
        if (user.name().isEmpty()) {
            return refuse(ErrorCode.UNACCEPTABLE_CREDENTIAL, "Username must not be empty");
        }
        return MECHANISMS.contains(user.mechanism())
                ? Optional.empty()
                : refuse(ErrorCode.UNSUPPORTED_SASL_MECHANISM, "Unknown SCRAM mechanism");
    }

    private static Optional<ApiError> check(ScramCredentialUpsertion upsertion, boolean hasRoom) {
        if (upsertion.iterations() < MIN_ITERATIONS) {
            return refuse(ErrorCode.UNACCEPTABLE_CREDENTIAL, "Too few iterations");
        }
        if (upsertion.iterations() > MAX_ITERATIONS) {
            return refuse(ErrorCode.UNACCEPTABLE_CREDENTIAL, "Too many iterations");
        }
        if (upsertion.saltedPassword().length == 0) {
            return refuse(ErrorCode.UNACCEPTABLE_CREDENTIAL, "The salted password must not be empty");
        }
        if (upsertion.name().length() + upsertion.salt().length > MAX_NAME_AND_SALT) {
            return refuse(
                    ErrorCode.UNACCEPTABLE_CREDENTIAL, "Name and salt together are longer than " + MAX_NAME_AND_SALT);
        }
        return hasRoom
                ? Optional.empty()
                : refuse(ErrorCode.POLICY_VIOLATION, "A cluster has at most %s credentials".formatted(MAX_CREDENTIALS));
    }

    private static Optional<ApiError> refuse(ErrorCode error, String message) {
        return Optional.of(new ApiError(error, message));
    }

    /// Handles DescribeUserScramCredentials. Returns mechanisms and iterations, never salts or keys.
    public static DescribeUserScramCredentialsResponse describe(
            MetadataImage image, DescribeUserScramCredentialsRequest request) {
        var isRepeated = new LinkedHashMap<String, Boolean>();
        var named = request.users();
        if (named == null || named.isEmpty()) {
            image.security().credentials().keySet().forEach(user -> isRepeated.put(user.name(), false));
        } else {
            named.forEach(user -> isRepeated.merge(user.name(), false, (_, _) -> true));
        }
        var response = new DescribeUserScramCredentialsResponse();
        isRepeated.forEach((user, repeated) -> response.results().add(describe(image.security(), user, repeated)));
        return response;
    }

    private static DescribeUserScramCredentialsResult describe(SecurityImage image, String user, boolean isRepeated) {
        var result = new DescribeUserScramCredentialsResult().user(user);
        if (isRepeated) {
            return result.errorCode(ErrorCode.DUPLICATE_RESOURCE.code())
                    .errorMessage("The request names this user more than once");
        }
        for (byte mechanism : MECHANISMS) {
            var credential = image.credentials().get(new ScramUser(user, mechanism));
            if (credential != null) {
                result.credentialInfos()
                        .add(new DescribeUserScramCredentialsResponse.CredentialInfo()
                                .mechanism(mechanism)
                                .iterations(credential.iterations()));
            }
        }
        return result.credentialInfos().isEmpty()
                ? result.errorCode(ErrorCode.RESOURCE_NOT_FOUND.code())
                        .errorMessage("There are no credentials of this user")
                : result;
    }
}
