package io.highwater.broker.core.group.offset;

/// The settings of committed offsets.
public interface OffsetSettings {
    /// The longest note beside an offset, in characters.
    int offsetMetadataMaxSize();

    /// How long offsets outlive their last use.
    long offsetsRetentionMs();
}
