package io.highwater.order.admission;

import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import org.springframework.web.ErrorResponseException;

/// Refuses an order under overload, with `503` and `Retry-After`. Nothing was stored.
@SuppressWarnings("serial")
final class OverloadException extends ErrorResponseException {
    private static final String RETRY_AFTER_SECONDS = "2";

    OverloadException() {
        super(HttpStatus.SERVICE_UNAVAILABLE);
        setDetail("The shop has more orders than it can process; try again soon");
        getHeaders().set(HttpHeaders.RETRY_AFTER, RETRY_AFTER_SECONDS);
    }
}
