package io.highwater.broker.log;

import io.highwater.broker.settings.Settings;
import java.util.Map;

/// The tiered storage settings of a log, including its local retention.
///
/// @param enabled `remote.storage.enable`
/// @param copies false while `remote.log.copy.disable` is set
/// @param deletesOnDisable `remote.log.delete.on.disable`
/// @param localRetentionMs the effective `local.retention.ms`; negative for no limit
/// @param localRetentionBytes the effective `local.retention.bytes`; negative for no limit
public record TieringConfig(
        boolean enabled, boolean copies, boolean deletesOnDisable, long localRetentionMs, long localRetentionBytes) {
    public static final TieringConfig OFF = new TieringConfig(false, true, false, -1, -1);

    private static final long AS_TOTAL = -2;

    static TieringConfig of(Map<String, String> settings) {
        boolean copies = !Settings.REMOTE_COPY_DISABLE.in(settings);
        long ms = Settings.LOCAL_RETENTION_MS.in(settings);
        long bytes = Settings.LOCAL_RETENTION_BYTES.in(settings);
        boolean deletes = Settings.CLEANUP_POLICY.in(settings).contains("delete");
        long totalMs = deletes ? Settings.RETENTION_MS.in(settings) : LogConfig.UNLIMITED;
        long totalBytes = deletes ? Settings.RETENTION_BYTES.in(settings) : LogConfig.UNLIMITED;
        return new TieringConfig(
                Settings.REMOTE_STORAGE.in(settings),
                copies,
                Settings.REMOTE_DELETE_ON_DISABLE.in(settings),
                ms == AS_TOTAL || !copies ? totalMs : ms,
                bytes == AS_TOTAL || !copies ? totalBytes : bytes);
    }
}
