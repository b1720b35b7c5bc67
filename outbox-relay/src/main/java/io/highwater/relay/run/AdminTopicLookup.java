package io.highwater.relay.run;

import io.highwater.relay.forwarding.TopicLookup;
import io.highwater.relay.source.KafkaClients;
import io.highwater.relay.source.RelaySettings;
import io.highwater.relay.source.RetainedTopics;
import java.util.List;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;

/// Looks up topics with a new admin client each time, because lookups are rare.
final class AdminTopicLookup implements TopicLookup {
    private final RelaySettings settings;
    private volatile String problem = "";

    /// Creates a lookup that also creates the relay's own quarantine topic if it is missing.
    AdminTopicLookup(RelaySettings settings) {
        this.settings = settings;
    }

    @Override
    public Presence lookUp(String topic) {
        try (var admin = KafkaClients.admin(settings)) {
            var presence = describe(admin, topic);
            if (presence == Presence.ABSENT && topic.equals(settings.quarantineTopic())) {
                RetainedTopics.create(admin, topic);
                return Presence.PRESENT;
            }
            return presence;
        } catch (ExecutionException | KafkaException e) {
            problem = KafkaClients.complaint(settings, e);
            return e.getCause() instanceof TopicAuthorizationException ? Presence.FORBIDDEN : Presence.UNREACHABLE;
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return Presence.UNREACHABLE;
        }
    }

    @Override
    public String problem() {
        return problem;
    }

    private static Presence describe(Admin admin, String topic) throws InterruptedException, ExecutionException {
        try {
            admin.describeTopics(List.of(topic)).allTopicNames().get();
            return Presence.PRESENT;
        } catch (ExecutionException failed) {
            if (failed.getCause() instanceof UnknownTopicOrPartitionException) {
                return Presence.ABSENT;
            }
            throw failed;
        }
    }
}
