package io.highwater.outbox.web;

import java.util.Optional;
import java.util.regex.Pattern;
import org.springframework.http.HttpStatus;

/// Validates user ids. All services share the format, so that a user of one is valid in the others.
///
/// Ids come from identity providers, such as `auth0|5f7c8e`, `anna.mueller+news@example.com` or `us-east-1:9f0a`. They
/// are never parsed.
public final class UserIds {
    /// Allows letters and digits of any script, and the punctuation of email addresses, URIs and Base64. Excludes
    /// spaces, quotes, brackets and format characters, which delimit an id in a log line or are invisible.
    static final String REGEX = "^[\\p{L}\\p{M}\\p{Nd}._@+|:~!#$%&'*/=?^{}-]{1,128}$";

    private static final Pattern FORM = Pattern.compile(REGEX);

    private static final String FIELD = "userId";
    private static final String RULE =
            "must be 1 to 128 letters, digits or . _ @ - + | : ~ ! # $ % & ' * / = ? ^ { }, as in auth0|5f7c8e";

    private UserIds() {}

    /// Returns the violation in `userId`, or empty if it is valid.
    public static Optional<Violation> violationOf(String userId) {
        return FORM.matcher(userId).matches() ? Optional.empty() : Optional.of(new Violation(FIELD, RULE, userId));
    }

    /// Returns `userId` if it is valid.
    ///
    /// @throws RefusedRequestException if `userId` is invalid
    public static String valid(String userId) {
        violationOf(userId).ifPresent(violation -> {
            throw new RefusedRequestException(HttpStatus.BAD_REQUEST, violation);
        });
        return userId;
    }

    /// Calls [#valid] for an id from a URL query, after restoring each unencoded `+` that was decoded as a space.
    public static String validInQuery(String userId) {
        return valid(userId.replace(' ', '+'));
    }
}
