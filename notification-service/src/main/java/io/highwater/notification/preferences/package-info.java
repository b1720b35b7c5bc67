/// The channels and addresses of each user. PostgreSQL is the source of truth, and Redis an optional cache.
@NullMarked
package io.highwater.notification.preferences;

import org.jspecify.annotations.NullMarked;
