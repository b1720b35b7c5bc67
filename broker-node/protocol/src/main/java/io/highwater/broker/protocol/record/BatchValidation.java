package io.highwater.broker.protocol.record;

import io.highwater.broker.protocol.ErrorCode;
import java.util.List;

/// The result of validating a produced batch.
public sealed interface BatchValidation {
    /// The batch may be appended as it is.
    record Valid(RecordBatch batch) implements BatchValidation {}

    /// The batch is rejected.
    ///
    /// @param message the error message for the producer
    /// @param records the invalid records; empty if the batch as a whole is invalid
    record Invalid(ErrorCode error, String message, List<RecordError> records) implements BatchValidation {
        public Invalid {
            records = List.copyOf(records);
        }

        /// Creates the result for an error in the batch as a whole, rather than in individual records.
        static Invalid batch(ErrorCode error, String message) {
            return new Invalid(error, message, List.of());
        }
    }

    /// Validation was aborted, because the decompressed records are larger than the rules allow.
    ///
    /// @param limit the allowed size, in bytes
    record TooLarge(long limit) implements BatchValidation {}
}
