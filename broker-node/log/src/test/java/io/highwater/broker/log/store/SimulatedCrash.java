package io.highwater.broker.log.store;

/// A simulated crash during a disk operation. It is not a [DirectoryFaultException], because no code may handle it.
public final class SimulatedCrash extends RuntimeException {
    private static final long serialVersionUID = 1;
}
