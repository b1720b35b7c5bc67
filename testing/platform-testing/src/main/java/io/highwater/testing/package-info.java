/// Real servers for the tests of services: PostgreSQL, Redis and a broker.
@NullMarked
package io.highwater.testing;

import org.jspecify.annotations.NullMarked;
