/// Which processes a platform has: their names, instances, ports and heaps.
@NullMarked
package io.highwater.runner.topology;

import org.jspecify.annotations.NullMarked;
