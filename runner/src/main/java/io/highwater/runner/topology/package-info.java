/// Describes a platform's processes: their names, instances, ports and heap sizes.
@NullMarked
package io.highwater.runner.topology;

import org.jspecify.annotations.NullMarked;
