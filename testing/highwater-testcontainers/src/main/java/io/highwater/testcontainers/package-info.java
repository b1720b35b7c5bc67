/// The Highwater broker in a container, for the tests of its users.
@NullMarked
package io.highwater.testcontainers;

import org.jspecify.annotations.NullMarked;
