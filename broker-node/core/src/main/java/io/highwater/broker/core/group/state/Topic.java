package io.highwater.broker.core.group.state;

import io.highwater.broker.protocol.Uuid;

/// A topic, as far as groups must know it.
public record Topic(String name, Uuid id, int partitionCount) {}
