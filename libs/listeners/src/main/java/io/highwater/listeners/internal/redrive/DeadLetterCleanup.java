package io.highwater.listeners.internal.redrive;

import io.highwater.kafka.deadletter.DeadLetterPurge;
import io.highwater.kafka.deadletter.DeadLetterTopics;
import io.highwater.kafka.deadletter.Ledger;
import io.highwater.kafka.deadletter.RedriveReader;
import io.highwater.kafka.internal.Scan;
import io.highwater.listeners.internal.client.DeadLetterClients;
import io.highwater.listeners.internal.handle.TenantScope;
import io.highwater.listeners.internal.handle.TransactionalHandler;
import io.highwater.listeners.internal.retry.ServerUnavailableException;
import io.highwater.listeners.internal.topic.DeadLetterRetention;
import io.highwater.outbox.Inbox;
import io.highwater.outbox.LogText;
import io.highwater.outbox.OutageLog;
import io.highwater.outbox.internal.housekeeping.Cleanup;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.InterruptException;
import org.apache.kafka.common.errors.RetriableException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.dao.DataAccessException;
import org.springframework.transaction.TransactionException;
import org.springframework.transaction.support.TransactionOperations;

/// The hourly work on an application's dead letter topics. It purges those that were redriven or discarded, and renews
/// the inbox rows of those that wait: such a record may have taken effect after all, as when it was read again after a
/// crash, and its redrive must be recognised however late it comes.
///
/// Thread-safety: any thread.
public final class DeadLetterCleanup implements Cleanup {

    private static final Logger LOG = LoggerFactory.getLogger(DeadLetterCleanup.class);
    private static final int IDS_PER_STATEMENT = 1_000;

    private final LocalListeners listeners;
    private final Map<String, Object> connection;
    private final DeadLetterRetention retention;
    private final Inbox inbox;
    private final TransactionOperations autoCommit;
    private final OutageLog problems = new OutageLog("the clean-up of dead letters");
    private final TenantScope tenants;
    private volatile boolean mayForgetIds = true;

    /// The tenants whose database was down when their rows were to be renewed.
    private final Set<String> unrenewed = ConcurrentHashMap.newKeySet();

    private record Reader(String tenant, String group) {}

    public DeadLetterCleanup(
            LocalListeners listeners,
            Map<String, Object> connection,
            DeadLetterRetention retention,
            Inbox inbox,
            TenantScope tenants,
            TransactionOperations autoCommit) {
        this.tenants = tenants;
        this.listeners = listeners;
        this.connection = connection;
        this.retention = retention;
        this.inbox = inbox;
        this.autoCommit = autoCommit;
    }

    /// Whether the current tenant's inbox may delete old rows. It may not until a run has renewed those of the dead
    /// letters.
    public boolean mayForgetIds() {
        return mayForgetIds
                && Collections.disjoint(
                        unrenewed, tenants.tenancy().awaitDatabase().tenants());
    }

    @Override
    public void run() {
        var topics = listeners.allDeadLetterTopics();
        if (topics.isEmpty()) {
            return;
        }
        mayForgetIds = false;
        unrenewed.clear();
        try (var clients = new DeadLetterClients(connection)) {
            var refusals = new ArrayList<String>();
            var hasRenewedAll = true;
            for (var topic : topics) {
                hasRenewedAll &= cleanUp(clients, topic, refusals);
            }
            mayForgetIds = hasRenewedAll;
            if (refusals.isEmpty()) {
                problems.up();
            } else {
                problems.because("this user needs READ, WRITE, DELETE and DESCRIBE_CONFIGS on its dead letter topics "
                        + refusals);
            }
        } catch (KafkaException | ServerUnavailableException | DataAccessException | TransactionException e) {
            LOG.info("the clean-up of dead letters and of the inbox waits for the next hour: {}", LogText.of(e));
        }
    }

    /// Describes what the cluster has refused in the last run.
    public Optional<String> waitingFor() {
        return problems.waitingFor();
    }

    /// Returns whether the inbox has no row left to renew for this topic.
    private boolean cleanUp(DeadLetterClients clients, String topic, List<String> refusals) {
        var scan = clients.scan();
        var handlers = listeners.handlersOf(DeadLetterTopics.originOf(topic));
        var isRenewed = handlers.isEmpty();
        var hasLetters = false;
        try {
            hasLetters = !scan.wholeOf(List.of(topic)).values().stream().allMatch(Scan.Range::isEmpty);
            if (hasLetters) {
                retention.prepare(topic);
                var ledger = new Ledger(List.of(topic)).catchUp(scan);
                renewIds(new RedriveReader(scan, ledger), topic, handlers);
                isRenewed = true;
                try (var admin = clients.newAdmin()) {
                    new DeadLetterPurge(scan, admin, clients.producer(), InstantSource.system()).run(topic, ledger);
                }
            }
            return true;
        } catch (RetriableException | InterruptException e) {
            throw e;
        } catch (KafkaException e) {
            // An untyped listener may have no dead letter topic, and then needs no right to it.
            if (hasLetters || !handlers.isEmpty()) {
                refusals.add(topic + ": " + e.getMessage());
            }
            return isRenewed;
        }
    }

    private void renewIds(RedriveReader reader, String topic, List<TransactionalHandler> handlers) {
        var idsByReader = new HashMap<Reader, List<Inbox.Identity>>();
        reader.forEachWaiting(topic, (letter, record) -> {
            for (var handler : handlers) {
                if (letter.group().isEmpty() || letter.group().equals(handler.group())) {
                    var whose = new Reader(tenants.tenantOf(record), handler.group());
                    var ids = idsByReader.computeIfAbsent(whose, _ -> new ArrayList<>());
                    handler.identityOf(record).ifPresent(ids::add);
                    if (ids.size() == IDS_PER_STATEMENT) {
                        renew(whose, ids);
                    }
                }
            }
        });
        idsByReader.forEach(this::renew);
    }

    private void renew(Reader reader, List<Inbox.Identity> ids) {
        if (tenants.tenancy().isReachable(reader.tenant())) {
            tenants.tenancy()
                    .current()
                    .run(reader.tenant(), () -> autoCommit.executeWithoutResult(_ -> inbox.renew(reader.group(), ids)));
        } else {
            unrenewed.add(reader.tenant());
        }
        ids.clear();
    }
}
