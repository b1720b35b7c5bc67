package io.highwater.broker.core.controller.result;

import io.highwater.broker.protocol.ErrorCode;

/// An error code with a message that gives the cause and the remedy. The message may quote client input, so it is
/// truncated to fit into any response.
public record ApiError(ErrorCode error, String message) {
    private static final int LONGEST_MESSAGE = 1_000;
    private static final String ELLIPSIS = "…";

    public ApiError {
        if (message.length() > LONGEST_MESSAGE) {
            message = message.substring(0, LONGEST_MESSAGE - ELLIPSIS.length()) + ELLIPSIS;
        }
    }
}
