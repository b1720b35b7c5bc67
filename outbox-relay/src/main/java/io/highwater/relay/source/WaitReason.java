package io.highwater.relay.source;

import org.jspecify.annotations.Nullable;
/// Why the rows of a source are not sent.
///
/// @param what one sentence for the person on call
/// @param missingTopic set at the link `TOPIC`

public record WaitReason(
        BlockedComponent link, String what, @Nullable String missingTopic) {
    public WaitReason(BlockedComponent link, String what) {
        this(link, what, null);
    }
}
