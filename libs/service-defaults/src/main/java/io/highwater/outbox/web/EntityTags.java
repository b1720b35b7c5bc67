package io.highwater.outbox.web;

import java.util.Arrays;
import org.springframework.http.HttpStatus;

/// Conditional updates (RFC 9110, 13.1): a client that sends the ETag of what it has read as `If-Match`
/// does not overwrite a later change of another client.
public final class EntityTags {
    /// Version of what does not exist.
    public static final String ABSENT = "";

    private static final String HEADER = "If-Match";

    private EntityTags() {}

    /// Whether a request may change what has this version now.
    ///
    /// @param ifMatch the header; empty when there was none
    /// @param version as it was given to `ResponseEntity.eTag`, without quotes; [#ABSENT] when there is nothing yet
    public static boolean allow(String ifMatch, String version) {
        return ifMatch.isEmpty()
                || Arrays.stream(ifMatch.split(","))
                        .map(String::strip)
                        .anyMatch(tag -> tag.equals("*") ? !version.isEmpty() : tag.equals('"' + version + '"'));
    }

    /// The refusal of a request that [#allow] did not let through.
    public static RefusedRequestException refusal(String ifMatch) {
        return new RefusedRequestException(
                HttpStatus.PRECONDITION_FAILED,
                new Violation(HEADER, "must be the ETag of the latest version: read it again, then decide", ifMatch));
    }
}
