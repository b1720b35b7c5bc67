package io.highwater.listeners.benchmarks.application;

import io.highwater.contracts.MessageType;

/// The benchmark's message. Its `number` equals its offset.
@MessageType(Task.TYPE)
public record Task(int key, int number) {
    public static final String TYPE = "Task.v1";
}
