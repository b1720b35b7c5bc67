package io.highwater.console.page.map;

/// One thing on the map.
///
/// @param state  in a word or two
/// @param tone   `good`, `warn` for what waits for another, `bad` for what stops the flow, or "" when it is not known
/// @param inflow on the edge that leads to it
record MapNode(String id, String name, String state, String tone, String page, Inflow inflow) {
    /// @param rate and `lag` are "" when they are not known
    record Inflow(String rate, String lag, boolean isMoving) {
        static final Inflow NONE = new Inflow("", "", false);
    }
}
