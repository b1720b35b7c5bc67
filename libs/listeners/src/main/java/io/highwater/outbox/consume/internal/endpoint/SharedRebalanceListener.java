package io.highwater.outbox.consume.internal.endpoint;

import java.util.Collection;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.kafka.listener.ConsumerAwareRebalanceListener;

/// Tells the application's rebalance listener bean about a typed listener's partitions, but does not let it move or
/// pause them. The bean may be written for untyped listeners, and its offsets would make this one skip messages.
///
/// Thread-safety: any consumer's thread.
final class SharedRebalanceListener implements ConsumerAwareRebalanceListener {
    private static final Logger LOG = LoggerFactory.getLogger(SharedRebalanceListener.class);
    private static final Set<String> SKIPPED_METHODS =
            Set.of("seek", "seekToBeginning", "seekToEnd", "pause", "commitSync", "commitAsync");

    private final ConsumerAwareRebalanceListener bean;
    private final @Nullable String group;
    private final Set<String> reportedMethods = ConcurrentHashMap.newKeySet();

    SharedRebalanceListener(ConsumerAwareRebalanceListener bean, @Nullable String group) {
        this.bean = bean;
        this.group = group;
    }

    @Override
    public void onPartitionsAssigned(Consumer<?, ?> consumer, Collection<TopicPartition> partitions) {
        bean.onPartitionsAssigned(restricted(consumer), partitions);
    }

    @Override
    public void onPartitionsRevokedBeforeCommit(Consumer<?, ?> consumer, Collection<TopicPartition> partitions) {
        bean.onPartitionsRevokedBeforeCommit(restricted(consumer), partitions);
    }

    @Override
    public void onPartitionsRevokedAfterCommit(Consumer<?, ?> consumer, Collection<TopicPartition> partitions) {
        bean.onPartitionsRevokedAfterCommit(restricted(consumer), partitions);
    }

    @Override
    public void onPartitionsLost(Consumer<?, ?> consumer, Collection<TopicPartition> partitions) {
        bean.onPartitionsLost(restricted(consumer), partitions);
    }

    private Consumer<?, ?> restricted(Consumer<?, ?> consumer) {
        var proxies = new ProxyFactory(Consumer.class, (MethodInterceptor) this::invoke);
        proxies.setTarget(consumer);
        return (Consumer<?, ?>) proxies.getProxy(getClass().getClassLoader());
    }

    private @Nullable Object invoke(MethodInvocation call) throws Throwable {
        var method = call.getMethod().getName();
        if (!SKIPPED_METHODS.contains(method)) {
            return call.proceed();
        }
        if (reportedMethods.add(method)) {
            LOG.warn(
                    "The rebalance listener bean {} cannot call {} for the typed listener of the group {}."
                            + " If it is meant for that listener, set it with a containerPostProcessor.",
                    bean.getClass().getName(),
                    method,
                    group);
        }
        return null;
    }
}
