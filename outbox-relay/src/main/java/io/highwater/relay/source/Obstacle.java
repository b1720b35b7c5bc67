package io.highwater.relay.source;

/// What keeps the rows of a source from flowing.
///
/// @param what one sentence for the person on call
record Obstacle(Link link, String what) {}
