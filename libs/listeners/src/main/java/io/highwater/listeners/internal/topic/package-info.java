/// Creates the topics of the listeners, and checks their ACLs.
@NullMarked
package io.highwater.listeners.internal.topic;

import org.jspecify.annotations.NullMarked;
