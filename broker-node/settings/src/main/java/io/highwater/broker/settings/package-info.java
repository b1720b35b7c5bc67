/// The settings table, which defines every config key of brokers, topics, groups and client metrics once. Parsing
/// `server.properties`, DescribeConfigs, dynamic config changes and the generated settings page all use this table.
/// Start at [Settings].
@NullMarked
package io.highwater.broker.settings;

import org.jspecify.annotations.NullMarked;
