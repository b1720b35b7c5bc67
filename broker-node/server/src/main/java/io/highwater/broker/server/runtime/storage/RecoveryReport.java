package io.highwater.broker.server.runtime.storage;

import io.highwater.broker.log.recovery.RecoveryEvent;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Logs the findings of a partition's recovery.
final class RecoveryReport {
    private static final Logger LOG = LoggerFactory.getLogger(RecoveryReport.class);

    private RecoveryReport() {}

    static void tell(RecoveryEvent event) {
        switch (event) {
            case RecoveryEvent.TailCut cut ->
                LOG.atWarn()
                        .addKeyValue("file", cut.segment())
                        .addKeyValue("lostBytes", cut.lostBytes())
                        .log("cut off an incomplete end: {}", cut.reason());
            case RecoveryEvent.ChangedWhileClosed changed ->
                LOG.atWarn()
                        .addKeyValue("file", changed.segment())
                        .log(
                                "the file was changed while the broker was down: {} bytes, now {}",
                                changed.knownBytes(),
                                changed.foundBytes());
            case RecoveryEvent.SegmentDropped dropped ->
                LOG.atWarn()
                        .addKeyValue("file", dropped.segment())
                        .addKeyValue("lostBytes", dropped.lostBytes())
                        .log("recovery deleted a segment that followed an incomplete one");
            case RecoveryEvent.EndsEarly early ->
                LOG.atWarn()
                        .addKeyValue("file", early.directory())
                        .addKeyValue("offset", early.nextOffset())
                        .log(
                                "the log ends before its recovery point {}: records that were on this disk are gone;"
                                        + " only another replica can give them back",
                                early.recoveryPoint());
            case RecoveryEvent.StartedAnew anew ->
                LOG.atWarn()
                        .addKeyValue("file", anew.directory())
                        .addKeyValue("offset", anew.logStartOffset())
                        .log("nothing of the log was left; it starts anew");
            case RecoveryEvent.LeftoverDeleted _, RecoveryEvent.SegmentChecked _, RecoveryEvent.ProducersRestored _ ->
                LOG.debug("{}", event);
        }
    }
}
