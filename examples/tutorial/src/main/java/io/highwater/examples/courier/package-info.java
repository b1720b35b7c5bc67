/// Books a courier for each order: the service that the tutorial adds.
@NullMarked
package io.highwater.examples.courier;

import org.jspecify.annotations.NullMarked;
