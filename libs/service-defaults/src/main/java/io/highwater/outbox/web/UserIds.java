package io.highwater.outbox.web;

import java.util.Optional;
import java.util.regex.Pattern;
import org.springframework.http.HttpStatus;

/// What a user's id looks like; the same for every service, so that an id that can order can also pay and be notified.
///
/// Ids are what login providers make them: `auth0|5f7c8e`, `anna.mueller+shop@example.com`, `us-east-1:9f0a`. They are
/// never taken apart.
public final class UserIds {
    /// Letters and digits of any script, and what may stand in a mail address, a URI or in Base64. Not what ends an id
    /// in a log line or looks like nothing: space, quotes, brackets, invisible marks.
    static final String REGEX = "^[\\p{L}\\p{M}\\p{Nd}._@+|:~!#$%&'*/=?^{}-]{1,128}$";

    private static final Pattern FORM = Pattern.compile(REGEX);

    private static final String FIELD = "userId";
    private static final String RULE =
            "must be 1 to 128 letters, digits or . _ @ - + | : ~ ! # $ % & ' * / = ? ^ { }, as in auth0|5f7c8e";

    private UserIds() {}

    /// What is wrong with this id; empty when nothing is.
    public static Optional<Violation> violationOf(String userId) {
        return FORM.matcher(userId).matches() ? Optional.empty() : Optional.of(new Violation(FIELD, RULE, userId));
    }

    /// The same id.
    ///
    /// @throws RefusedRequestException when it is none
    public static String valid(String userId) {
        violationOf(userId).ifPresent(violation -> {
            throw new RefusedRequestException(HttpStatus.BAD_REQUEST, violation);
        });
        return userId;
    }

    /// As [#valid], for an id from the query of a URL. There a `+` that is not encoded means a space, which no id has.
    public static String validInQuery(String userId) {
        return valid(userId.replace(' ', '+'));
    }
}
