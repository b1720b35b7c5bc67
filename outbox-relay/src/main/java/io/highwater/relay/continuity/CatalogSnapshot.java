package io.highwater.relay.continuity;

import java.time.Instant;

/// What one statement saw in the source's database.
///
/// @param publication   a digest of the catalog rows that decide which rows are streamed, with their versions: it never
///                      returns to an earlier value, even if a change is undone. After a slash, the version of the
///                      table's schema
/// @param oldestOpenXid every transaction with a smaller id had ended
/// @param walEnd        those that had committed did so before this position in the write-ahead log
public record CatalogSnapshot(String publication, long oldestOpenXid, long walEnd, Instant at) {}
