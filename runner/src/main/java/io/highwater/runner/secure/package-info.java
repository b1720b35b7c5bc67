/// Implements `--secure`: generated secrets, the settings that use them, and the users and ACLs in the servers.
@NullMarked
package io.highwater.runner.secure;

import org.jspecify.annotations.NullMarked;
