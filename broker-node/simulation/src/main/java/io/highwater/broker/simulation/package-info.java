/// Deterministic simulation of whole clusters, on one thread, in virtual time, from one seed: the production code of
/// `core`, `log` and `server.runtime` on a simulated network and disks, with faults, a workload and checkers.
@NullMarked
package io.highwater.broker.simulation;

import org.jspecify.annotations.NullMarked;
