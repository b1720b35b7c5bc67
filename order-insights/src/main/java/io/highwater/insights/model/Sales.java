package io.highwater.insights.model;

/// Order counts and their monetary value.
///
/// @param placedCents the value of the placed orders, whatever their outcome
/// @param revenueCents the value of the shipped orders, before refunds
public record Sales(
        long placed,
        long placedCents,
        long shipped,
        long revenueCents,
        long rejected,
        long returned,
        long refundedCents) {
    public static final Sales NONE = new Sales(0, 0, 0, 0, 0, 0, 0);

    public static Sales of(Fact fact) {
        return switch (fact) {
            case Fact.Placement placement -> new Sales(1, placement.cents(), 0, 0, 0, 0, 0);
            case Fact.Ending ending when ending.ships() -> new Sales(0, 0, 1, 0, 0, 0, 0);
            case Fact.Ending _ -> new Sales(0, 0, 0, 0, 1, 0, 0);
            case Fact.Refund refund -> new Sales(0, 0, 0, 0, 0, 1, refund.cents());
        };
    }

    /// Returns the revenue of a shipped order. It needs the joined saga, because only the placement has the amount.
    public static Sales revenueOf(Saga shipped) {
        return new Sales(0, 0, 0, shipped.placement().cents(), 0, 0, 0);
    }

    public Sales plus(Sales other) {
        return new Sales(
                placed + other.placed,
                placedCents + other.placedCents,
                shipped + other.shipped,
                revenueCents + other.revenueCents,
                rejected + other.rejected,
                returned + other.returned,
                refundedCents + other.refundedCents);
    }
}
