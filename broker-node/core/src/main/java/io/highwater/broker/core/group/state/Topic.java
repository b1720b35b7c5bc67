package io.highwater.broker.core.group.state;

import io.highwater.broker.protocol.Uuid;

/// The topic metadata that groups need.
public record Topic(String name, Uuid id, int partitionCount) {}
