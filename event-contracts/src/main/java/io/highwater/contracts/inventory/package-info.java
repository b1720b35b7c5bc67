/// Commands, replies and events of the inventory service.
@NullMarked
package io.highwater.contracts.inventory;

import org.jspecify.annotations.NullMarked;
