package io.highwater.console.page.map;

/// A component on the map.
///
/// @param state a label of one or two words
/// @param tone `good`, `warn` if it waits for another node, `bad` if it stalls the flow, or empty if unknown
/// @param inflow the figures on the incoming edge
record MapNode(String id, String name, String state, String tone, String page, Inflow inflow) {
    /// @param rate empty if unknown, like `lag`
    record Inflow(String rate, String lag, boolean isMoving) {
        static final Inflow NONE = new Inflow("", "", false);
    }
}
