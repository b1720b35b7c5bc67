/// Changes the leaders, the in-sync replicas and the assignments of partitions.
@NullMarked
package io.highwater.broker.core.controller.partition;

import org.jspecify.annotations.NullMarked;
