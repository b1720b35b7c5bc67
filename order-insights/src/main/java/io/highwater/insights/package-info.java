/// Live numbers from the order events. Packages depend on each other in the order
/// web, query, projection, topology, model.
@NullMarked
package io.highwater.insights;

import org.jspecify.annotations.NullMarked;
