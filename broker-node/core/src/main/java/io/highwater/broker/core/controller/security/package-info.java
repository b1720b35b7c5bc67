/// The security metadata: ACLs, SCRAM credentials and delegation tokens.
@NullMarked
package io.highwater.broker.core.controller.security;

import org.jspecify.annotations.NullMarked;
