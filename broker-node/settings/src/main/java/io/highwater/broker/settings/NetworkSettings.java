package io.highwater.broker.settings;

import java.util.List;

/// Settings for listeners, connections and request limits.
interface NetworkSettings {
    Section BOUND = Section.of(Scope.READ_ONLY, "Listeners");

    Setting<List<String>> LISTENERS = BOUND.list("listeners", "PLAINTEXT://localhost:9092")
            .is("What the node binds to, as NAME://host:port. Port 0 is any free one. With advertised.listeners,"
                    + " and in the image, the default is PLAINTEXT://:9092, which is every address.");
    Setting<List<String>> ADVERTISED_LISTENERS = BOUND.list("advertised.listeners", null)
            .is("Where clients are told to connect; where the node is bound when not set.");
    Setting<List<String>> SECURITY_PROTOCOL_MAP = BOUND.list(
                    "listener.security.protocol.map", "CONTROLLER:PLAINTEXT,PLAINTEXT:PLAINTEXT")
            .is("The security protocol of each listener name.");
    Setting<List<String>> CONTROLLER_LISTENER_NAMES =
            BOUND.list("controller.listener.names", null).is("The listeners for controllers.");
    Setting<String> INTER_BROKER_LISTENER_NAME = BOUND.text("inter.broker.listener.name", null)
            .is("The listener that brokers use among themselves; the first one when not set.");
    List<Setting<?>> BOUND_UNSUPPORTED = List.of(BOUND.list("early.start.listeners", null)
            .withoutEffect("listeners open when the node is ready")
            .is("Listeners that open before the node is ready."));
    Setting<String> INTER_BROKER_PROTOCOL = BOUND.text("security.inter.broker.protocol", "PLAINTEXT")
            .among("PLAINTEXT", "SSL", "SASL_PLAINTEXT", "SASL_SSL")
            .is("The protocol among brokers, for nodes without named listeners.");

    Section CONNECTIONS = Section.of(Scope.READ_ONLY, "Connections and requests");

    Setting<Integer> SHARDS = CONNECTIONS
            .integer("highwater.shards", 0)
            .between(0, 1024)
            .is("Threads that serve requests; 0 is one for each core, or one fewer with flush.mode=group-commit."
                    + " Voters on loopback share the cores.");
    Setting<Integer> LISTEN_BACKLOG = CONNECTIONS
            .integer("socket.listen.backlog.size", 50)
            .atLeast(1)
            .is("Connections that may wait to be accepted.");
    Setting<Integer> SEND_BUFFER_BYTES = CONNECTIONS
            .integer("socket.send.buffer.bytes", -1)
            .atLeast(-1)
            .is("Size of a socket's send buffer; -1 leaves it to the system.");
    Setting<Integer> RECEIVE_BUFFER_BYTES = CONNECTIONS
            .integer("socket.receive.buffer.bytes", -1)
            .atLeast(-1)
            .is("Size of a socket's receive buffer; -1 leaves it to the system.");
    Setting<Integer> MAX_CONNECTIONS = CONNECTIONS
            .integer("max.connections", Integer.MAX_VALUE)
            .atLeast(0)
            .dynamic()
            .is("Connections that are open at a time; more are turned away.");
    Setting<Integer> MAX_CONNECTIONS_PER_IP = CONNECTIONS
            .integer("max.connections.per.ip", Integer.MAX_VALUE)
            .atLeast(0)
            .dynamic()
            .is("Connections of one address at a time; more are turned away.");
    Setting<Long> CONNECTIONS_MAX_IDLE_MS = CONNECTIONS
            .longInteger("connections.max.idle.ms", 600_000)
            .atLeast(-1)
            .is("Silence after which a connection is closed; -1 is never.");
    Setting<Integer> REQUEST_MAX_BYTES = CONNECTIONS
            .integer("socket.request.max.bytes", 104_857_600)
            .atLeast(1)
            .is("Largest request that is read.");
    Setting<Long> QUEUED_MAX_REQUEST_BYTES = CONNECTIONS
            .longInteger("queued.max.request.bytes", -1)
            .is("Memory for the requests above 64 KiB of all connections; more wait in their sockets. -1 is half of"
                    + " the JVM's largest heap.");
    Setting<Integer> MAX_REQUESTS_IN_FLIGHT = CONNECTIONS
            .integer("highwater.max.in.flight.requests.per.connection", 64)
            .atLeast(1)
            .is("Requests of one connection that are worked on at a time; the node reads no more until one is"
                    + " answered.");
    Setting<Integer> FETCH_MAX_BYTES =
            CONNECTIONS.integer("fetch.max.bytes", 57_671_680).atLeast(1024).is("Most bytes that one fetch returns.");
    Setting<Integer> FETCH_SESSION_SLOTS = CONNECTIONS
            .integer("max.incremental.fetch.session.cache.slots", 1000)
            .atLeast(0)
            .is("Fetch sessions that are remembered at a time.");
    Setting<Integer> MAX_REQUEST_PARTITIONS = CONNECTIONS
            .integer("max.request.partition.size.limit", 2000)
            .atLeast(1)
            .is("Most partitions in one page of described topics.");
    List<Setting<?>> CONNECTIONS_UNSUPPORTED = List.of(
            CONNECTIONS
                    .text("max.connections.per.ip.overrides", "")
                    .dynamic()
                    .unavailable("one limit holds for all addresses")
                    .is("Other limits for single addresses."),
            CONNECTIONS
                    .integer("max.connection.creation.rate", Integer.MAX_VALUE)
                    .atLeast(0)
                    .dynamic()
                    .withoutEffect("connections are limited by max.connections")
                    .is("New connections per second."),
            CONNECTIONS
                    .integer("num.network.threads", 3)
                    .atLeast(1)
                    .dynamic()
                    .withoutEffect("highwater.shards counts the threads")
                    .is("Threads that read and write sockets."),
            CONNECTIONS
                    .integer("num.io.threads", 8)
                    .atLeast(1)
                    .dynamic()
                    .withoutEffect("highwater.shards counts the threads")
                    .is("Threads that work on requests."),
            CONNECTIONS
                    .integer("queued.max.requests", 500)
                    .atLeast(1)
                    .withoutEffect("requests are limited for each connection")
                    .is("Requests that wait for a thread."),
            CONNECTIONS
                    .longInteger("socket.connection.setup.timeout.ms", 10_000)
                    .withoutEffect("a connection between nodes has as long as its first request")
                    .is("How long a node waits for a connection to another one."),
            CONNECTIONS
                    .longInteger("socket.connection.setup.timeout.max.ms", 30_000)
                    .withoutEffect("a connection between nodes has as long as its first request")
                    .is("Longest such wait after several failures."),
            CONNECTIONS
                    .integer("fetch.purgatory.purge.interval.requests", 1000)
                    .withoutEffect("waiting requests are kept with their partition")
                    .is("Waiting fetches after which finished ones are cleared away."),
            CONNECTIONS
                    .integer("producer.purgatory.purge.interval.requests", 1000)
                    .withoutEffect("waiting requests are kept with their partition")
                    .is("Waiting produce requests after which finished ones are cleared away."),
            CONNECTIONS
                    .integer("delete.records.purgatory.purge.interval.requests", 1)
                    .withoutEffect("waiting requests are kept with their partition")
                    .is("Waiting deletions after which finished ones are cleared away."),
            CONNECTIONS
                    .integer("share.fetch.purgatory.purge.interval.requests", 1000)
                    .withoutEffect("waiting requests are kept with their partition")
                    .is("Waiting share fetches after which finished ones are cleared away."));
}
