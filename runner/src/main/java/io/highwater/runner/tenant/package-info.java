/// Creates, changes, lists and deletes the tenants of a Highwater cluster, through Apache Kafka's admin client.
@NullMarked
package io.highwater.runner.tenant;

import org.jspecify.annotations.NullMarked;
