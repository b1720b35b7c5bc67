/// Classifies schema registry failures, for the outbox's serializers and the listeners' deserializers.
@NullMarked
package io.highwater.outbox.internal.registry;

import org.jspecify.annotations.NullMarked;
