package io.highwater.testkit;

import io.highwater.testkit.internal.bridge.FaultRule;
import io.highwater.testkit.internal.bridge.FaultRule.Effect;
import io.highwater.testkit.internal.bridge.FaultRule.Target;
import io.highwater.testkit.internal.bridge.RunningBroker;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;

/// Injects faults into requests to the broker. Select the requests first, and then the effect:
///
/// ```java
/// var fault = broker.faults().onProduce("loans").times(2).failWith("NOT_ENOUGH_REPLICAS");
/// ```
///
/// A fault lasts until its count is reached or it is healed. If several match a request, those without a topic take
/// precedence, and then the oldest. The test kit's own requests are never affected. Thread-safe.
public final class Faults {
    private static final int UNTIL_HEALED = Integer.MAX_VALUE;

    private final RunningBroker broker;
    private final List<Fault> injected = new CopyOnWriteArrayList<>();

    Faults(RunningBroker broker) {
        this.broker = broker;
    }

    /// Selects Produce requests with records for this topic. An error does not affect their other topics.
    public Requests onProduce(String topic) {
        return new Requests(new Target(Set.of("Produce"), topic, UNTIL_HEALED));
    }

    /// Selects Fetch requests that would return this topic's records. An error does not affect other topics.
    public Requests onFetch(String topic) {
        return new Requests(new Target(Set.of("Fetch"), topic, UNTIL_HEALED));
    }

    /// Selects the requests of both [#onProduce] and [#onFetch].
    public Requests onTopic(String topic) {
        return new Requests(new Target(Set.of("Produce", "Fetch"), topic, UNTIL_HEALED));
    }

    /// Selects all requests of an API.
    ///
    /// @param api the name in Kafka's protocol guide, such as `Produce`, `OffsetCommit` or `EndTxn`
    public Requests onApi(String api) {
        return new Requests(new Target(Set.of(api), null, UNTIL_HEALED));
    }

    /// Selects all requests. With [Requests#dropConnection], this simulates a broker outage.
    public Requests onEveryRequest() {
        return new Requests(new Target(Set.of(), null, UNTIL_HEALED));
    }

    /// Ends all faults.
    public void heal() {
        injected.forEach(Fault::heal);
        injected.removeIf(Fault::isHealed);
    }

    List<Fault> active() {
        return injected.stream().filter(Fault::isActive).toList();
    }

    /// A selection of requests for a fault. The methods that return a [Fault] inject it, and throw
    /// [IllegalArgumentException] for an unknown API or error.
    public final class Requests {
        private final Target target;

        private Requests(Target target) {
            this.target = target;
        }

        /// Limits the fault to the next `count` matching requests; at least 1.
        public Requests times(int count) {
            if (count < 1) {
                throw new IllegalArgumentException("A fault must hit at least 1 request, not " + count);
            }
            return new Requests(new Target(target.apis(), target.topic(), count));
        }

        /// Responds to the requests with an error, without executing them.
        ///
        /// @param error the name in Kafka's protocol guide, such as `NOT_ENOUGH_REPLICAS`
        public Fault failWith(String error) {
            return inject(new Effect.Fail(error));
        }

        /// Executes the requests, but delays their responses by `delay` or until the fault is healed. Later
        /// responses on the same connection queue behind them.
        public Fault delayResponse(Duration delay) {
            if (!delay.isPositive()) {
                throw new IllegalArgumentException("A delay must be positive, not " + delay);
            }
            return inject(new Effect.DelayResponse(delay));
        }

        /// Closes the connection without executing the request.
        public Fault dropConnection() {
            return inject(new Effect.DropConnection());
        }

        /// Executes the request, and then closes the connection instead of responding. The client cannot
        /// distinguish this from [#dropConnection].
        public Fault loseResponse() {
            return inject(new Effect.LoseResponse());
        }

        private Fault inject(Effect effect) {
            var rule = new FaultRule(target, effect);
            broker.inject(rule);
            var fault = new Fault(rule);
            injected.add(fault);
            return fault;
        }
    }
}
