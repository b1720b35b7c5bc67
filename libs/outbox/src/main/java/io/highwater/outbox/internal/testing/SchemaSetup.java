package io.highwater.outbox.internal.testing;

import io.highwater.outbox.internal.schema.SchemaSettings;

/// Determines how the libraries set up their tables at startup.
///
/// @param isTestWithoutPostgres whether this is a test on another database, where setup is skipped in every mode
/// @param isSlice whether this is a test slice, which starts even if setup fails, as most slices test something else
public record SchemaSetup(SchemaSettings.Mode mode, boolean isTestWithoutPostgres, boolean isSlice) {
    public boolean usesDatabase() {
        return mode != SchemaSettings.Mode.NONE && !isTestWithoutPostgres;
    }

    /// Whether messages are kept in memory while the outbox has no table.
    public boolean mayRecord() {
        return isTestWithoutPostgres || isSlice;
    }
}
