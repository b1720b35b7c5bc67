/// Brokers, topics, records and groups. These pages only read.
@NullMarked
package io.highwater.console.page.cluster;

import org.jspecify.annotations.NullMarked;
