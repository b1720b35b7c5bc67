package io.highwater.outbox.web;

import java.util.Arrays;
import org.springframework.http.HttpStatus;

/// Supports conditional updates (RFC 9110, 13.1): a client that sends the ETag it has read as `If-Match` does not
/// overwrite another client's later change.
public final class EntityTags {
    /// The version of a resource that does not exist.
    public static final String ABSENT = "";

    private static final String HEADER = "If-Match";

    private EntityTags() {}

    /// Returns whether a request may change a resource that currently has this version.
    ///
    /// @param ifMatch the `If-Match` header; empty if the request has none
    /// @param version the unquoted value passed to `ResponseEntity.eTag`; [#ABSENT] if there is no resource yet
    public static boolean allow(String ifMatch, String version) {
        return ifMatch.isEmpty()
                || Arrays.stream(ifMatch.split(","))
                        .map(String::strip)
                        .anyMatch(tag -> tag.equals("*") ? !version.isEmpty() : tag.equals('"' + version + '"'));
    }

    /// Returns the `412` exception for a request that [#allow] rejected.
    public static RefusedRequestException refusal(String ifMatch) {
        return new RefusedRequestException(
                HttpStatus.PRECONDITION_FAILED,
                new Violation(HEADER, "must be the ETag of the latest version: read it again, then decide", ifMatch));
    }
}
