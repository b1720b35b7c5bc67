package io.highwater.broker.core.limit;

/// Hears how much of a limit is used, and whom it refuses. Any thread may call it, and it must not block.
public interface Usage {
    Usage UNWATCHED = new Usage() {
        @Override
        public void changed(long amount) {}

        @Override
        public void refused(String owner) {}
    };

    /// @param amount what was taken; negative for what was given back
    void changed(long amount);

    /// As above, by a table that knows whose amount it is.
    default void changed(String owner, long amount) {
        changed(amount);
    }

    void refused(String owner);

    /// The most that an owner may hold of a table with this capacity, however much is free.
    default long shareOf(String owner, long capacity) {
        return capacity;
    }
}
