package io.highwater.broker.log.segment;

/// Checks whether each batch of a scan is valid at its position.
@FunctionalInterface
public interface BatchCheck {
    /// Returns why the scanner's current batch is invalid, or an empty string if it is valid.
    String faultOf(BatchScanner walk);
}
