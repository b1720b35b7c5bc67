/// The data of sagas as JSON: written so that it comes back as it was, and checked when it is read.
@NullMarked
package io.highwater.saga.internal.data;

import org.jspecify.annotations.NullMarked;
