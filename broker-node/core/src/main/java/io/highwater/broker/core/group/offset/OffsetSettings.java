package io.highwater.broker.core.group.offset;

/// The settings of committed offsets.
public interface OffsetSettings {
    /// The maximum length of an offset's metadata string, in characters.
    int offsetMetadataMaxSize();

    /// How long offsets are retained after their last use.
    long offsetsRetentionMs();
}
