/// The last stage: commits the offsets up to the first unfinished record.
@NullMarked
package io.highwater.listeners.internal.commit;

import org.jspecify.annotations.NullMarked;
