package io.highwater.relay.source;

import org.jspecify.annotations.Nullable;
/// The reason why a source's rows are not being sent.
///
/// @param what one sentence for the operator
/// @param missingTopic set if `link` is `TOPIC`

public record WaitReason(
        BlockedComponent link, String what, @Nullable String missingTopic) {
    public WaitReason(BlockedComponent link, String what) {
        this(link, what, null);
    }
}
