package io.highwater.outbox.internal.json;

import tools.jackson.core.JsonParser;
import tools.jackson.databind.exc.MismatchedInputException;

/// A value breaks a rule of [StrictJson]. Jackson adds the path of its field, which is the subject of the message.
final class RefusedValueException extends MismatchedInputException {
    private static final long serialVersionUID = 1;

    /// @param predicate the rest of a sentence, such as `is missing`
    RefusedValueException(JsonParser parser, String predicate) {
        super(parser, predicate);
    }
}
