package io.highwater.broker.core.limit;

/// A listener for the usage of a limit and for rejected owners. Called from any thread, and must not block.
public interface Usage {
    Usage UNWATCHED = new Usage() {
        @Override
        public void changed(long amount) {}

        @Override
        public void refused(String owner) {}
    };

    /// @param amount the allocated amount; negative for a release
    void changed(long amount);

    /// Reports a change in usage together with its owner, for tables that track owners.
    default void changed(String owner, long amount) {
        changed(amount);
    }

    void refused(String owner);

    /// Returns an owner's maximum share of a table with this capacity, regardless of how much is free.
    default long shareOf(String owner, long capacity) {
        return capacity;
    }
}
