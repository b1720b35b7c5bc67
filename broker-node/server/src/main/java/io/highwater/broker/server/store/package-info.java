/// Object stores for tiered storage: a directory, and S3. They know keys and bytes, nothing of logs.
@NullMarked
package io.highwater.broker.server.store;

import org.jspecify.annotations.NullMarked;
