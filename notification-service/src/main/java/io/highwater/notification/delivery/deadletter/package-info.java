/// Redrives and counts dead letters, and finds those that were lost.
@NullMarked
package io.highwater.notification.delivery.deadletter;

import org.jspecify.annotations.NullMarked;
