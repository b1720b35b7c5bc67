/// How a service gets from its built jar to a JVM that starts quickly: `Programs` unpacks the jars, `ClassArchive`
/// keeps the parsed classes of their libraries.
@NullMarked
package io.highwater.runner.program;

import org.jspecify.annotations.NullMarked;
