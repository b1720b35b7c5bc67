package io.highwater.listeners.benchmarks.application;

import io.highwater.contracts.MessageType;

/// @param number its offset
@MessageType(Task.TYPE)
public record Task(int key, int number) {
    public static final String TYPE = "Task.v1";
}
