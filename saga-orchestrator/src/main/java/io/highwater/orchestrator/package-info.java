/// The saga orchestrator: carries each order over several services to one of two clean ends.
@NullMarked
package io.highwater.orchestrator;

import org.jspecify.annotations.NullMarked;
