/// The failures of schema registries, which the outbox's serializers and the listeners' deserializers share.
@NullMarked
package io.highwater.outbox.internal.registry;

import org.jspecify.annotations.NullMarked;
