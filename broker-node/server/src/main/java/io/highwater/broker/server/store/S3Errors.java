package io.highwater.broker.server.store;

import java.time.Duration;
import java.util.Locale;
import java.util.Objects;
import software.amazon.awssdk.services.s3.model.S3Exception;

/// Translates an S3 failure into a message for the operator, with the store's error and a remedy.
record S3Errors(S3Bucket bucket, S3Credentials credentials) {
    static final String CHECK_ENDPOINT = "check highwater.remote.s3.endpoint";

    /// @param failure the SDK's exception, which may wrap the actual cause
    StoreException explain(Throwable failure) {
        return switch (failure) {
            case StoreException own -> own;
            case S3Exception refusal -> refusal(refusal);
            default ->
                failure.getCause() == null
                        ? noAnswer(failure.getClass().getSimpleName() + ": " + failure.getMessage())
                        : explain(failure.getCause());
        };
    }

    StoreException silence(Duration time, boolean wasAsked) {
        return wasAsked || credentials.isFixed()
                ? noAnswer("silent for %s s".formatted(time.toSeconds()))
                : new StoreException(
                        "the AWS SDK has waited %s s for credentials; check that this node reaches STS or its source of them"
                                .formatted(time.toSeconds()));
    }

    private StoreException noAnswer(String reason) {
        return StoreException.quoting(
                bucket + " does not answer",
                credentials.redact(reason),
                "check the store and highwater.remote.s3.endpoint");
    }

    /// Returns the S3 error code, or an empty string.
    static String code(S3Exception refusal) {
        String code = Objects.toString(refusal.awsErrorDetails().errorCode(), "");
        return code.matches("[\\w.]{1,64}") ? code : "";
    }

    private StoreException refusal(S3Exception refusal) {
        String code = code(refusal);
        String reason = Objects.toString(refusal.awsErrorDetails().errorMessage(), "");
        return StoreException.quoting(
                "%s answers %s %s".formatted(bucket, refusal.statusCode(), code).strip(),
                credentials.redact(reason),
                advice(refusal, code, reason.toLowerCase(Locale.ROOT)));
    }

    private String advice(S3Exception refusal, String code, String reason) {
        if (code.startsWith("KMS.") || reason.contains("kms:")) {
            return "check the bucket's KMS key, on which the node needs kms:GenerateDataKey and kms:Decrypt";
        }
        if (refusal.isThrottlingException()) {
            return "the node waits and tries again; if this lasts, raise the store's limit";
        }
        return switch (code) {
            case "InvalidAccessKeyId" -> ifFixed("correct highwater.remote.s3.access.key.id or AWS_ACCESS_KEY_ID");
            case "SignatureDoesNotMatch" ->
                ifFixed("correct highwater.remote.s3.secret.access.key or AWS_SECRET_ACCESS_KEY");
            case "ExpiredToken", "InvalidToken", "InvalidTokenId" ->
                ifFixed("restart the node with a valid session token");
            case "AccessDenied" ->
                reason.matches("(access denied\\.?)?")
                        ? "allow the node s3:GetObject, s3:PutObject, s3:DeleteObject and s3:ListBucket"
                        : "check the node's rights and the bucket's policy";
            case "NoSuchBucket" -> "create the bucket, or correct highwater.remote.s3.bucket";
            case "PermanentRedirect", "AuthorizationHeaderMalformed" -> "correct highwater.remote.s3.region";
            case "RequestTimeTooSkewed" -> "correct this machine's clock";
            case "InvalidObjectState" -> "move the objects to a storage class that can be read at once";
            default -> advice(refusal.statusCode(), !code.isEmpty());
        };
    }

    /// Returns advice based on the HTTP status, which may be all that a rejected large upload reports.
    private String advice(int status, boolean hasCode) {
        return switch (status) {
            case 401 -> ifFixed("correct highwater.remote.s3.access.key.id and its secret");
            case 413, 507 -> "check the store's free space and limits";
            case 400, 403 -> hasCode ? "check the store" : "check the store's quota, and highwater.remote.s3.endpoint";
            default -> hasCode || status >= 500 ? "check the store" : CHECK_ENDPOINT;
        };
    }

    private String ifFixed(String advice) {
        return credentials.isFixed() ? advice : "check the credentials that the AWS SDK finds on this machine";
    }
}
