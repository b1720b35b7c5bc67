package io.highwater.outbox.internal.erasure;

import io.highwater.outbox.erasure.Erasure;
import io.highwater.outbox.erasure.ErasureReport;
import io.highwater.outbox.internal.tenant.Tenancy;
import java.util.Collection;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.util.Assert;

/// Calls each [Eraser].
///
/// @param beans looked up at each use, because an eraser may depend on a bean that depends on this one
record Erasers(ObjectProvider<Eraser> beans, Tenancy tenancy) implements Erasure {
    private static final Logger LOG = LoggerFactory.getLogger(Erasers.class);

    private static final int MAX_KEYS = 1_000;
    private static final Pattern KEY = Pattern.compile("[^\\x00]{1,256}");

    /// Checks that an erasure may begin, and returns the keys together with the ids of their sagas.
    Set<String> check(Collection<String> keys) {
        Assert.isTrue(!keys.isEmpty() && keys.size() <= MAX_KEYS, "an erasure takes 1 to 1,000 keys");
        Assert.isTrue(keys.stream().allMatch(KEY.asMatchPredicate()), "a key has 1 to 256 characters, and no NUL");
        Assert.state(
                !TransactionSynchronizationManager.isActualTransactionActive(),
                "an erasure waits for the relay and the broker, so call it before or after your transaction");
        tenancy.awaitDatabase();
        var all = new TreeSet<>(keys);
        beans.orderedStream().forEach(eraser -> all.addAll(eraser.check(Set.copyOf(keys))));
        return all;
    }

    @Override
    public ErasureReport erase(Collection<String> keys) {
        var all = check(keys);
        var findings = new Findings();
        beans.orderedStream().forEach(eraser -> eraser.erase(all, findings));
        findings.remains("other topics, the relay's quarantine, logs and backups", null, "their own retention");
        var report = findings.toReport();
        if (report.isComplete()) {
            LOG.info("an erasure has removed {}", report.erased());
        } else {
            LOG.warn("an erasure has removed {}, and must be repeated: {}", report.erased(), report.remaining());
        }
        return report;
    }
}
