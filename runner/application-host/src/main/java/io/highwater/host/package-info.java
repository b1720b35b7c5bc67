/// Several Spring Boot applications in one JVM. They share classes; each has its own context, resources and log.
@NullMarked
package io.highwater.host;

import org.jspecify.annotations.NullMarked;
