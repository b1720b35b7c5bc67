package io.highwater.kafka.deadletter;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/// The dry run of a [Selection]. [DeadLetterOperations#carryOut] acts on the dead letters that it takes, and no others.
public final class Plan {

    private final Selection selection;
    private final List<Item> items;
    private final boolean isComplete;
    final OrderCheck order;

    /// What would happen to a dead letter.
    public enum Verdict {
        TAKEN,

        /// A redrive is under way already.
        REQUESTED,

        /// Left out, unless the operator asks for any order.
        OVERTAKEN,

        /// Left out, unless the operator names the group.
        WITHOUT_GROUP,

        NOT_REDRIVABLE
    }

    /// One dead letter of a plan.
    public static final class Item {
        final Entry entry;
        final int round;
        private final Verdict verdict;
        private final String remark;

        Item(Entry entry, int round, Verdict verdict, String remark) {
            this.entry = entry;
            this.round = round;
            this.verdict = verdict;
            this.remark = remark.intern();
        }

        public DeadLetterId id() {
            return entry.id();
        }

        /// Returns the group that failed, or an empty string if it is unknown.
        public String group() {
            return entry.group();
        }

        public Verdict verdict() {
            return verdict;
        }

        public boolean isTaken() {
            return verdict == Verdict.TAKEN;
        }

        /// Returns what the operator should know before acting, or an empty string.
        public String remark() {
            return remark;
        }

        /// Identifies the dead letter in its present state, which a redrive or another failure changes.
        public String version() {
            return entry.id() + "-" + round + "-" + entry.failedAtMs();
        }
    }

    Plan(Selection selection, List<Item> items, boolean isComplete, OrderCheck order) {
        this.selection = selection;
        this.items = items;
        this.isComplete = isComplete;
        this.order = order;
    }

    public Selection selection() {
        return selection;
    }

    /// Returns the selected dead letters, in the order of their original offsets.
    public List<Item> items() {
        return items;
    }

    public List<Item> taken() {
        return items.stream().filter(Item::isTaken).toList();
    }

    public long count(Verdict verdict) {
        return items.stream().filter(item -> item.verdict == verdict).count();
    }

    /// Whether the plan has all selected dead letters. It has at most 100,000, and those that were read in time.
    public boolean isComplete() {
        return isComplete;
    }

    public Plan only(Predicate<Item> kept) {
        return new Plan(selection, items.stream().filter(kept).toList(), isComplete, order);
    }

    /// Returns a short text by which [#asShown] finds the dead letters that this plan takes.
    public String token() {
        var taken = taken();
        var latestMs =
                taken.stream().mapToLong(item -> item.entry.failedAtMs()).max().orElse(0);
        var digest = taken.stream()
                .mapToLong(item -> DeadLetterId.hash((item.version() + item.group()).getBytes(UTF_8)))
                .sum();
        return Long.toHexString(latestMs) + "-" + Long.toHexString(digest);
    }

    /// Leaves out the dead letters that have come since the dry run with this token. Returns empty if the rest is not
    /// exactly what that dry run took.
    public Optional<Plan> asShown(String token) {
        if (!token.matches("[0-9a-f]{1,15}-[0-9a-f]{1,16}")) {
            return Optional.empty();
        }
        var latestMs = Long.parseLong(token.substring(0, token.indexOf('-')), 16);
        return Optional.of(only(item -> item.entry.failedAtMs() <= latestMs))
                .filter(shown -> shown.token().equals(token));
    }
}
