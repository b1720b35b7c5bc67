/// Tests of the file format: Highwater reads Apache Kafka's directories, and Kafka's tools read Highwater's.
@NullMarked
package io.highwater.broker.compatibility.interchange;

import org.jspecify.annotations.NullMarked;
