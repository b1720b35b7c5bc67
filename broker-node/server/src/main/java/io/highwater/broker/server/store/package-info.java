/// Object stores for tiered storage: a directory, and S3. They handle keys and bytes, and are unaware of logs.
@NullMarked
package io.highwater.broker.server.store;

import org.jspecify.annotations.NullMarked;
