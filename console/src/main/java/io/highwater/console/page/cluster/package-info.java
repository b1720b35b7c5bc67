/// Read-only pages for brokers, topics, records and groups.
@NullMarked
package io.highwater.console.page.cluster;

import org.jspecify.annotations.NullMarked;
