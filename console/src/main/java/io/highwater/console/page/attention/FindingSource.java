package io.highwater.console.page.attention;

import io.highwater.console.access.Operator;
import io.highwater.console.flow.Diagnosis;

/// Contributes additional findings to the attention page.
public interface FindingSource {
    /// Starts the reads for the finding, and returns without waiting for them.
    Finding find(Operator operator);

    /// The result of one source.
    interface Finding {
        long count();

        /// Returns the template context for the slots `attention-figures` and `attention`.
        Object explainedBy(Diagnosis diagnosis);
    }
}
