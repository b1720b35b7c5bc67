/// Creates the topics of the listeners, and checks their ACLs.
@NullMarked
package io.highwater.outbox.consume.internal.topic;

import org.jspecify.annotations.NullMarked;
