/// The saga orchestrator: coordinates the services until each order is either shipped, or compensated and rejected.
@NullMarked
package io.highwater.orchestrator;

import org.jspecify.annotations.NullMarked;
