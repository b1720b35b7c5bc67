/// The controller, which manages topics, configs and brokers. Each decision is a list of metadata records, and applying
/// them yields the cluster's state, the [io.highwater.broker.core.controller.image.MetadataImage].
///
/// Start at [io.highwater.broker.core.controller.Controller].
@NullMarked
package io.highwater.broker.core.controller;

import org.jspecify.annotations.NullMarked;
