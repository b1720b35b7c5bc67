/// The third stage: decodes the type, id and payload of a record, for CloudEvents and for other formats.
@NullMarked
package io.highwater.listeners.internal.decode;

import org.jspecify.annotations.NullMarked;
