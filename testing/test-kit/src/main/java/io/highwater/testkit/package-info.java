/// The broker and the outbox relay in the JVM of a test. Start with [HighwaterTest] and [EmbeddedBroker].
@NullMarked
package io.highwater.testkit;

import org.jspecify.annotations.NullMarked;
