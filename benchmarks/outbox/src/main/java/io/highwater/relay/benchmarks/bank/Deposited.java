package io.highwater.relay.benchmarks.bank;

import io.highwater.contracts.MessageType;
import org.springframework.modulith.events.Externalized;

/// The benchmark's event, about 300 bytes as JSON.
///
/// @param version the account's version, from 1 without gaps, in commit order
/// @param createdNs from [System#nanoTime], which on Linux is the same clock in all processes
@MessageType("Deposited.v1")
@Externalized(Deposited.TOPIC + "::#{#this.account().toString()}")
public record Deposited(int account, int version, long createdNs, String reference) {
    public static final String TOPIC = "outbox.event.account";
}
