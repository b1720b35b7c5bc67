/// The immutable metadata of the cluster, and the records that change it.
@NullMarked
package io.highwater.broker.core.controller.image;

import org.jspecify.annotations.NullMarked;
