package io.highwater.console.page.map;

import io.highwater.console.flow.Topology;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.IntUnaryOperator;
import java.util.stream.Stream;

/// Lays out the map's nodes in five columns, with their edges, in an SVG image that is 1200 units wide.
///
/// @param frames the frames around the relay's sources and the brokers' topics
record MapLayout(List<Column> columns, List<Box> frames, List<Edge> edges, int frameHeight) {
    private static final int TOP = 66;
    private static final int ROW = 56;

    /// Approximate width of one character of a name.
    private static final int LETTER = 8;

    private static final int HEIGHT = 42;
    private static final int FRAME_MARGIN = 10;

    /// Length of the straight end of an edge, which carries its labels.
    private static final int LABELS = 76;

    private static final int SOURCES_X = 387;
    private static final int TOPICS_X = 630;

    /// The nodes of one kind.
    record Column(String heading, int x, List<Box> boxes) {}

    /// @param note distinguishes the box from others of the same name where no edge does
    record Box(MapNode station, int x, int y, int width, String note) {
        /// Returns the name, truncated to fit the box.
        String caption() {
            int letters = width / LETTER;
            String name = station.name();
            return name.length() <= letters ? name : name.substring(0, letters - 1) + "…";
        }

        int middle() {
            return y + HEIGHT / 2;
        }
    }

    /// @param path SVG path data
    record Edge(String path, boolean isStopped, boolean isMoving) {}

    /// @param caller the service that calls external providers, or empty
    static MapLayout of(MapNodeFactory stations, String caller) {
        // The caller is last, because its providers are drawn below it.
        var owners = Topology.OUTBOXES.stream()
                .sorted(Comparator.comparing(outbox -> outbox.service().equals(caller)))
                .toList();
        boolean hasProviders = !owners.isEmpty() && owners.getLast().service().equals(caller);
        int serviceRows = Topology.UNCONNECTED.size() + owners.size() + (hasProviders ? 1 : 0);
        var services = new ArrayList<Box>();
        var outboxes = new ArrayList<Box>();
        var sources = new ArrayList<Box>();
        var topics = new LinkedHashMap<String, Box>();
        var consumers = new ArrayList<Box>();
        var edges = new ArrayList<Edge>();
        int rows = Math.max(serviceRows, Math.max(Topology.TOPICS.size(), Topology.SUBSCRIPTIONS.size()));
        int lastRow = ROW * Math.max(0, rows - 1);
        IntUnaryOperator topOfService = row -> TOP + lastRow * row / Math.max(1, serviceRows - 1);
        for (String topic : Topology.TOPICS) {
            topics.put(topic, new Box(stations.topic(topic), TOPICS_X, TOP + ROW * topics.size(), 180, ""));
        }
        for (String service : Topology.UNCONNECTED) {
            services.add(new Box(stations.service(service), 1, topOfService.applyAsInt(services.size()), 160, ""));
        }
        for (var outbox : owners) {
            int y = topOfService.applyAsInt(services.size());
            services.add(new Box(stations.service(outbox.service()), 1, y, 160, ""));
            outboxes.add(new Box(stations.outbox(outbox), 177, y, 108, ""));
            sources.add(new Box(stations.source(outbox), SOURCES_X, y, 108, ""));
            edges.add(edge(services.getLast(), outboxes.getLast(), sources.getLast()));
            edges.add(edge(outboxes.getLast(), sources.getLast(), sources.getLast()));
            outbox.topics().stream()
                    .map(topics::get)
                    .forEach(topic -> edges.add(edge(sources.getLast(), topic, topic)));
        }
        for (var subscription : Topology.SUBSCRIPTIONS) {
            var box = new Box(
                    stations.consumer(subscription), 947, TOP + ROW * consumers.size(), 252, subscription.topic());
            consumers.add(box);
            edges.add(edge(Objects.requireNonNull(topics.get(subscription.topic())), box, box));
        }
        if (hasProviders) {
            var providers = new Box(stations.providersOf(caller), 1, TOP + lastRow, 160, "");
            edges.add(new Edge(
                    "M81 %sV%s".formatted(services.getLast().y + HEIGHT, providers.y), isRed(providers), false));
            services.add(providers);
        }
        return new MapLayout(
                Stream.of(
                                column("Services", services),
                                column("Outboxes", outboxes),
                                column("Relay", sources),
                                column("Topics", topics.values()),
                                column("Consumers", consumers))
                        .flatMap(Optional::stream)
                        .toList(),
                List.of(
                        frame(stations.service(Topology.RELAY), SOURCES_X, 108),
                        frame(stations.brokers(), TOPICS_X, 180)),
                edges,
                TOP + lastRow + HEIGHT + FRAME_MARGIN);
    }

    /// Returns the image's height, including the frames' borders.
    int height() {
        return frameHeight + 2;
    }

    private static Optional<Column> column(String heading, Collection<Box> boxes) {
        return boxes.stream().findFirst().map(first -> new Column(heading, first.x, List.copyOf(boxes)));
    }

    private static Box frame(MapNode station, int x, int width) {
        return new Box(station, x - FRAME_MARGIN, 1, width + 2 * FRAME_MARGIN, "");
    }

    /// @param meter the box whose inflow determines whether the edge shows movement
    private static Edge edge(Box from, Box to, Box meter) {
        int start = from.x + from.width;
        int straight = Math.max(start, to.x - LABELS);
        int bend = (start + straight) / 2;
        String path = "M%s %sC%s %s %s %s %s %sH%s"
                .formatted(start, from.middle(), bend, from.middle(), bend, to.middle(), straight, to.middle(), to.x);
        return new Edge(path, isRed(to), meter.station.inflow().isMoving());
    }

    private static boolean isRed(Box box) {
        return box.station.tone().equals("bad");
    }
}
