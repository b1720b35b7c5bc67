/// Registers and fences brokers, and changes feature levels.
@NullMarked
package io.highwater.broker.core.controller.cluster;

import org.jspecify.annotations.NullMarked;
