package io.highwater.broker.server.runtime.storage;

import io.highwater.broker.log.store.Disk;
import io.highwater.broker.log.store.ForwardingDisk;
import io.highwater.broker.server.metrics.MetricRegistry;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.atomic.LongAdder;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A disk that reports corruption in the application log and the metrics.
public final class ReportingDisk extends ForwardingDisk {
    private static final Logger LOG = LoggerFactory.getLogger(ReportingDisk.class);

    private final LongAdder damages;

    /// The last report, to suppress duplicates: startup reads some files several times.
    private final AtomicReference<String> last = new AtomicReference<>("");

    public ReportingDisk(Disk disk, MetricRegistry registry) {
        super(disk);
        this.damages = registry.counter(
                "highwater_damaged_files_total",
                "Journals, indexes and checkpoints that did not hold what was written.");
    }

    @Override
    public void reportDamage(Path file, String finding) {
        if (last.getAndSet(file + finding).equals(file + finding)) {
            return;
        }
        damages.increment();
        LOG.atWarn().addKeyValue("file", file).log("a file is damaged: {}", finding);
        super.reportDamage(file, finding);
    }
}
