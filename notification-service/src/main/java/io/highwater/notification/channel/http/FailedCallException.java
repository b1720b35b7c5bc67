package io.highwater.notification.channel.http;

import io.highwater.notification.channel.SendResult;
import java.net.URI;

/// A failed HTTP call of a provider's SDK, with its classification. It is unchecked so that it propagates through the
/// SDK, which would otherwise retry some calls itself.
public final class FailedCallException extends RuntimeException {
    private final URI uri;
    private final transient SendResult result;

    FailedCallException(URI uri, SendResult result) {
        super(result.toString());
        this.uri = uri;
        this.result = result;
    }

    public URI uri() {
        return uri;
    }

    public SendResult result() {
        return result;
    }
}
