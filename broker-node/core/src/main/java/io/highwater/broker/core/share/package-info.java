/// Tracks which records of a partition a share group has finished, and which member has locked which (KIP-932). Runs on
/// the partition's leader.
@NullMarked
package io.highwater.broker.core.share;

import org.jspecify.annotations.NullMarked;
