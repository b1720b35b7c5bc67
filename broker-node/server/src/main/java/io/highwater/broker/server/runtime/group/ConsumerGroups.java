package io.highwater.broker.server.runtime.group;

import io.highwater.broker.core.controller.image.ConfigResource;
import io.highwater.broker.core.controller.image.Features;
import io.highwater.broker.core.controller.image.MetadataImage;
import io.highwater.broker.core.controller.image.TopicImage;
import io.highwater.broker.core.group.consumer.ConsumerSettings;
import io.highwater.broker.core.group.state.Topic;
import io.highwater.broker.core.group.state.Topics;
import io.highwater.broker.protocol.Uuid;
import io.highwater.broker.server.runtime.cluster.DynamicBrokerConfig;
import io.highwater.broker.server.runtime.cluster.MetadataCache;
import io.highwater.broker.settings.Setting;
import io.highwater.broker.settings.Settings;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// The cluster metadata that consumer groups need: whether they are enabled, the topics, and the group settings. Every
/// heartbeat reads it, so it is computed once per metadata image.
///
/// Thread-safety: any thread.
public final class ConsumerGroups implements Topics {
    private final MetadataCache metadata;
    private final DynamicBrokerConfig live;
    private final boolean isListed;
    private volatile View view;

    private record View(MetadataImage image, long version, boolean isSwitchedOn, ConsumerSettings defaults) {}

    /// @param configured the settings from the node's static configuration
    /// @param isListed whether `group.coordinator.rebalance.protocols` includes `consumer`
    public ConsumerGroups(
            MetadataCache metadata, DynamicBrokerConfig live, ConsumerSettings configured, boolean isListed) {
        this.metadata = metadata;
        this.live = live;
        this.isListed = isListed;
        this.view = new View(MetadataImage.EMPTY, 0, false, configured);
    }

    /// Returns why the consumer protocol is unavailable, with a remedy; empty if it is available.
    public Optional<String> obstacle() {
        if (!isListed) {
            return Optional.of("This broker does not offer group.protocol=consumer. Add consumer to its"
                    + " group.coordinator.rebalance.protocols, or set group.protocol=classic in the client.");
        }
        return view().isSwitchedOn
                ? Optional.empty()
                : Optional.of(
                        "This cluster does not offer group.protocol=consumer. Run 'kafka-features.sh upgrade --feature"
                                + " group.version=1' when all brokers know it, or set group.protocol=classic in the"
                                + " client.");
    }

    public int heartbeatIntervalMs(String groupId) {
        return settingsOf(groupId).heartbeatIntervalMs();
    }

    /// Returns the group's own settings, with this node's as the defaults.
    ConsumerSettings settingsOf(String groupId) {
        View now = view();
        ConsumerSettings defaults = now.defaults;
        Map<String, String> own = now.image.config(ConfigResource.group(groupId));
        return own.isEmpty()
                ? defaults
                : defaults.withTimes(
                        valueOr(own, Settings.CONSUMER_SESSION_TIMEOUT_MS, defaults.sessionTimeoutMs()),
                        valueOr(own, Settings.CONSUMER_HEARTBEAT_INTERVAL_MS, defaults.heartbeatIntervalMs()),
                        valueOr(own, Settings.CONSUMER_ASSIGNMENT_INTERVAL_MS, defaults.assignmentIntervalMs()));
    }

    private static int valueOr(Map<String, String> own, Setting<Integer> setting, int otherwise) {
        return own.containsKey(setting.name()) ? setting.in(own) : otherwise;
    }

    @Override
    public Optional<Topic> named(String name) {
        return metadata.image().topic(name).map(ConsumerGroups::topic);
    }

    @Override
    public Optional<Topic> withId(Uuid id) {
        return metadata.image().topic(id).map(ConsumerGroups::topic);
    }

    /// The names of all topics.
    public Stream<String> names() {
        return metadata.image().topics().stream().map(TopicImage::name);
    }

    @Override
    public long version() {
        return view().version;
    }

    @SuppressWarnings("ReferenceEquality")
    private View view() {
        View known = view;
        return known.image == metadata.image() ? known : follow();
    }

    @SuppressWarnings("ReferenceEquality")
    private synchronized View follow() {
        View known = view;
        MetadataImage image = metadata.image();
        boolean hasChanged = image.topics().size() != known.image.topics().size()
                || image.security().acls() != known.image.security().acls()
                || image.tenants() != known.image.tenants()
                || image.topicsNotIn(known.image).stream()
                        .anyMatch(topic -> !known.image
                                .topic(topic.name())
                                .map(ConsumerGroups::topic)
                                .equals(Optional.of(topic(topic))));
        ConsumerSettings defaults = known.defaults.withTimes(
                known.defaults.sessionTimeoutMs(),
                known.defaults.heartbeatIntervalMs(),
                live.get(Settings.CONSUMER_ASSIGNMENT_INTERVAL_MS.ofBroker()));
        View next = new View(image, known.version + (hasChanged ? 1 : 0), Features.hasConsumerGroups(image), defaults);
        view = next;
        return next;
    }

    private static Topic topic(TopicImage topic) {
        return new Topic(topic.name(), topic.id(), topic.partitions().size());
    }
}
