/// Reads message specifications (JSON with comments) and generates one Java class for each. Runs during the build of
/// the protocol module and is never part of the broker. Start at [GenerateProtocol].
@NullMarked
package io.highwater.broker.protocol.generator;

import org.jspecify.annotations.NullMarked;
