package io.highwater.relay.continuity;

import java.time.Instant;

/// The state of the source's database, as seen by a single statement.
///
/// @param publication a digest of the versioned catalog rows that determine which rows are streamed, then a slash and
///     the version of the table's schema. It never returns to an earlier value, even if a change is undone
/// @param oldestOpenXid every transaction with a smaller id had ended
/// @param walEnd an LSN after the commits of all those transactions
public record CatalogSnapshot(String publication, long oldestOpenXid, long walEnd, Instant at) {}
