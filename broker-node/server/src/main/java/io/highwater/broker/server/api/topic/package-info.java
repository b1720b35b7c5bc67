/// Handlers of the APIs that describe, create, alter and delete topics and their settings.
@NullMarked
package io.highwater.broker.server.api.topic;

import org.jspecify.annotations.NullMarked;
