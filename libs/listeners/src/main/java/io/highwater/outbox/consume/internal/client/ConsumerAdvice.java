package io.highwater.outbox.consume.internal.client;

import java.lang.reflect.Method;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.ProxyFactory;

/// Changes what a consumer polls and commits, through a proxy. A wrapper would need some fifty methods, which differ
/// between the versions of Kafka's client.
public abstract class ConsumerAdvice implements MethodInterceptor {
    private static final Set<String> COMMITS = Set.of("commitSync", "commitAsync");

    protected final Consumer<byte[], byte[]> consumer;

    protected ConsumerAdvice(Consumer<byte[], byte[]> consumer) {
        this.consumer = consumer;
    }

    public static boolean isCommit(Method method) {
        return COMMITS.contains(method.getName());
    }

    /// Runs in place of the consumer's.
    protected abstract ConsumerRecords<byte[], byte[]> poll(Duration timeout);

    /// Runs before each commit of given offsets.
    ///
    /// @return what is committed in their place
    protected abstract Map<TopicPartition, OffsetAndMetadata> toCommit(Map<TopicPartition, OffsetAndMetadata> offsets);

    /// The consumer with this advice.
    ///
    /// @param interfaces further ones, whose calls [#invoke] answers
    @SuppressWarnings("unchecked")
    public final Consumer<byte[], byte[]> proxy(Class<?>... interfaces) {
        var factory = new ProxyFactory(interfaces);
        factory.addInterface(Consumer.class);
        factory.setTarget(consumer);
        factory.addAdvice(this);
        return (Consumer<byte[], byte[]>) factory.getProxy(getClass().getClassLoader());
    }

    @Override
    @SuppressWarnings("unchecked")
    public @Nullable Object invoke(MethodInvocation call) throws Throwable {
        var name = call.getMethod().getName();
        @Nullable Object[] arguments = call.getArguments();
        if (name.equals("poll") && arguments[0] instanceof Duration timeout) {
            return poll(timeout);
        }
        if (isCommit(call.getMethod()) && arguments.length > 0 && arguments[0] instanceof Map<?, ?> offsets) {
            arguments[0] = toCommit((Map<TopicPartition, OffsetAndMetadata>) offsets);
        }
        return call.proceed();
    }
}
