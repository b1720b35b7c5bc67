package io.highwater.testkit;

import io.highwater.testkit.bridge.FaultRule;
import io.highwater.testkit.bridge.FaultRule.Effect;
import io.highwater.testkit.bridge.FaultRule.Target;
import io.highwater.testkit.bridge.RunningBroker;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;

/// Makes requests to the broker fail. Choose the requests, then what happens to them:
///
/// ```java
/// var fault = broker.faults().onProduce("loans").times(2).failWith("NOT_ENOUGH_REPLICAS");
/// ```
///
/// A fault lasts until it is used up or healed. If several match a request, the oldest one hits it; one without a topic
/// goes first. The kit's own reading and sending is never hit. Thread-safe.
public final class Faults {
    private static final int UNTIL_HEALED = Integer.MAX_VALUE;

    private final RunningBroker broker;
    private final List<Fault> injected = new CopyOnWriteArrayList<>();

    Faults(RunningBroker broker) {
        this.broker = broker;
    }

    /// Produce requests with records for this topic. An error spares the other topics of the request.
    public Requests onProduce(String topic) {
        return new Requests(new Target(Set.of("Produce"), topic, UNTIL_HEALED));
    }

    /// Fetch requests that would deliver records of this topic. An error spares the other topics of the request.
    public Requests onFetch(String topic) {
        return new Requests(new Target(Set.of("Fetch"), topic, UNTIL_HEALED));
    }

    /// Both [#onProduce] and [#onFetch].
    public Requests onTopic(String topic) {
        return new Requests(new Target(Set.of("Produce", "Fetch"), topic, UNTIL_HEALED));
    }

    /// All requests of an API.
    ///
    /// @param api as in Kafka's protocol guide: `Produce`, `OffsetCommit`, `EndTxn`
    public Requests onApi(String api) {
        return new Requests(new Target(Set.of(api), null, UNTIL_HEALED));
    }

    /// All requests. With [Requests#dropConnection], the broker is down for its clients.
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

    /// The requests that a fault will hit. The methods that return a [Fault] start it; they throw
    /// [IllegalArgumentException] for an unknown API or error.
    public final class Requests {
        private final Target target;

        private Requests(Target target) {
            this.target = target;
        }

        /// Only the next `count` of them; at least 1.
        public Requests times(int count) {
            if (count < 1) {
                throw new IllegalArgumentException("A fault must hit at least 1 request, not " + count);
            }
            return new Requests(new Target(target.apis(), target.topic(), count));
        }

        /// They are not executed, and are answered with an error.
        ///
        /// @param error as in Kafka's protocol guide: `NOT_ENOUGH_REPLICAS`, `TOPIC_AUTHORIZATION_FAILED`
        public Fault failWith(String error) {
            return inject(new Effect.Fail(error));
        }

        /// They are executed, and their responses are held back for `delay`, or until the fault is healed. Later
        /// responses of the same connection wait behind them.
        public Fault delayResponse(Duration delay) {
            if (!delay.isPositive()) {
                throw new IllegalArgumentException("A delay must be positive, not " + delay);
            }
            return inject(new Effect.DelayResponse(delay));
        }

        /// They are not executed, and their connection is closed.
        public Fault dropConnection() {
            return inject(new Effect.DropConnection());
        }

        /// They are executed, and their connection is closed in place of the response. The client cannot tell this from
        /// [#dropConnection].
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
