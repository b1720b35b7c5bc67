/// The command-line matrix: runs Apache Kafka's tools against Highwater and compares their output with recordings from
/// Apache Kafka. The cases are the tables in `src/test/resources/matrix`.
@NullMarked
package io.highwater.broker.compatibility.matrix;

import org.jspecify.annotations.NullMarked;
