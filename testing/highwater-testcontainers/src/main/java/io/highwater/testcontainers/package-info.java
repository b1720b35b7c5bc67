/// Testcontainers support for the Highwater broker.
@NullMarked
package io.highwater.testcontainers;

import org.jspecify.annotations.NullMarked;
