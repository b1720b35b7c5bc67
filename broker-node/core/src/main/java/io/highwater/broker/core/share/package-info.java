/// Which record of a partition a share group has finished, and which member holds which (KIP-932). It runs at the
/// partition's leader.
@NullMarked
package io.highwater.broker.core.share;

import org.jspecify.annotations.NullMarked;
