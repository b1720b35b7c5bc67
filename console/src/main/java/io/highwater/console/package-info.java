/// A web interface for the services, their sagas and messages, and the cluster. The console has no database.
@NullMarked
package io.highwater.console;

import org.jspecify.annotations.NullMarked;
