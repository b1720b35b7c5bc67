package io.highwater.kafka.internal;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.CommonClientConfigs;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.clients.admin.CreateTopicsOptions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.errors.TopicExistsException;

/// Checks that a cluster is reachable and grants the access that a process will need, and describes any problem. A
/// check takes seconds at most.
public final class ClusterProbe {
    private static final int CONNECT_WITHIN_MS = 2_000;
    /// The default request timeout. On a busy machine, starting the client alone takes seconds.
    private static final Duration ANSWER_WITHIN = Duration.ofSeconds(10);

    private final String bootstrapServers;
    private final Map<String, Object> client;

    /// @param clientProperties the properties returned by [AccessSettings]
    public ClusterProbe(String bootstrapServers, Map<String, ?> clientProperties) {
        this(bootstrapServers, clientProperties, ANSWER_WITHIN);
    }

    /// @param answerWithin the timeout of each request
    public ClusterProbe(String bootstrapServers, Map<String, ?> clientProperties, Duration answerWithin) {
        this.bootstrapServers = bootstrapServers;
        this.client = new HashMap<>(clientProperties);
        client.put(AdminClientConfig.BOOTSTRAP_SERVERS_CONFIG, bootstrapServers);
        client.put(AdminClientConfig.REQUEST_TIMEOUT_MS_CONFIG, (int) answerWithin.toMillis());
        client.put(AdminClientConfig.DEFAULT_API_TIMEOUT_MS_CONFIG, (int) answerWithin.toMillis());
    }

    /// Checks only the addresses and the login, for a user that has the ACLs of a single service.
    public Optional<String> connectionComplaint() throws InterruptedException {
        return complaint(Optional.empty());
    }

    /// Returns why the platform cannot use this cluster, with the remedy; empty if there is no problem.
    ///
    /// @param topic a representative platform topic, which must exist or be creatable by the user
    public Optional<String> complaint(Optional<String> topic) throws InterruptedException {
        List<String> unreachable = unreachable(addresses());
        if (unreachable.size() == addresses().size()) {
            return Optional.of(
                    "no broker answers at %s. Start the cluster there, or give another address with --bootstrap-servers or HIGHWATER_BOOTSTRAP_SERVERS"
                            .formatted(String.join(", ", unreachable)));
        }
        try (var admin = Admin.create(client)) {
            Optional<String> hidden =
                    hiddenNodes(admin.describeCluster().nodes().get());
            if (hidden.isPresent() || topic.isEmpty()) {
                return hidden;
            }
            mayCreate(admin, topic.get());
            return Optional.empty();
        } catch (ExecutionException e) {
            return Optional.of(Complaint.of(e, bootstrapServers, protocol()));
        } catch (KafkaException | IllegalArgumentException e) {
            return Optional.of(Complaint.of(e, bootstrapServers, protocol()));
        }
    }

    private String protocol() {
        return String.valueOf(client.getOrDefault(CommonClientConfigs.SECURITY_PROTOCOL_CONFIG, "PLAINTEXT"));
    }

    private List<String> addresses() {
        return List.of(bootstrapServers.strip().split("\\s*,\\s*"));
    }

    /// Reports if no advertised address is reachable. After bootstrapping, clients use only those addresses.
    private Optional<String> hiddenNodes(Collection<Node> nodes) {
        var addresses =
                nodes.stream().map(node -> node.host() + ":" + node.port()).toList();
        List<String> hidden = unreachable(addresses);
        return hidden.isEmpty() || hidden.size() < addresses.size()
                ? Optional.empty()
                : Optional.of(
                        "the cluster at %s says that its nodes are at %s, which this machine cannot reach. Set the brokers' advertised.listeners to addresses that this machine reaches"
                                .formatted(bootstrapServers, String.join(", ", hidden)));
    }

    private static void mayCreate(Admin admin, String topic) throws ExecutionException, InterruptedException {
        if (admin.listTopics().names().get().contains(topic)) {
            return;
        }
        try {
            admin.createTopics(
                            List.of(new NewTopic(topic, Optional.of(1), Optional.empty())),
                            new CreateTopicsOptions().validateOnly(true))
                    .all()
                    .get();
        } catch (ExecutionException e) {
            if (!(e.getCause() instanceof TopicExistsException)) {
                throw e;
            }
        }
    }

    private static List<String> unreachable(Collection<String> addresses) {
        var unreachable = new ArrayList<String>();
        for (String address : addresses) {
            refusal(address).ifPresent(reason -> unreachable.add("%s (%s)".formatted(address, reason)));
        }
        return unreachable;
    }

    private static Optional<String> refusal(String address) {
        int colon = address.lastIndexOf(':');
        try (var socket = new Socket()) {
            String host = address.substring(0, colon).replace("[", "").replace("]", "");
            var target = new InetSocketAddress(host, Integer.parseInt(address.substring(colon + 1)));
            if (target.isUnresolved()) {
                return Optional.of("no such host");
            }
            socket.connect(target, CONNECT_WITHIN_MS);
            return Optional.empty();
        } catch (IndexOutOfBoundsException | IllegalArgumentException e) {
            return Optional.of("not of the form HOST:PORT");
        } catch (IOException e) {
            return Optional.of(String.valueOf(e.getMessage()).toLowerCase(java.util.Locale.ROOT));
        }
    }
}
