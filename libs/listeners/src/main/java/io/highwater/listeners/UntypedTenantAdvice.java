package io.highwater.listeners;

import io.highwater.listeners.internal.handle.TenantScope;
import io.highwater.outbox.internal.tenant.Tenancy;
import org.aopalliance.intercept.MethodInvocation;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.IntroductionInfo;
import org.springframework.aop.IntroductionInterceptor;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.kafka.config.AbstractKafkaListenerContainerFactory;
import org.springframework.kafka.listener.DelegatingMessageListener;
import org.springframework.util.ObjectUtils;
import org.springframework.util.ReflectionUtils;

/// Runs an untyped record listener as the record's tenant. A record without one runs without one. Unlike a
/// `RecordInterceptor`, an advice surrounds the call, as [Tenants#runAs] must.
record UntypedTenantAdvice(ObjectProvider<Tenancy> tenancies)
        implements BeanPostProcessor, IntroductionInterceptor, IntroductionInfo {
    /// The container must find the adapter behind the proxy, or it never hears of a failed asynchronous result.
    @Override
    public Class<?>[] getInterfaces() {
        return new Class<?>[] {DelegatingMessageListener.class};
    }

    @Override
    public boolean implementsInterface(Class<?> type) {
        return type == DelegatingMessageListener.class;
    }

    @Override
    public Object postProcessBeforeInitialization(Object bean, String name) {
        if (bean instanceof AbstractKafkaListenerContainerFactory<?, ?, ?> factory
                && !(bean instanceof MessageListenerContainerFactory)) {
            var properties = factory.getContainerProperties();
            properties.setAdviceChain(ObjectUtils.addObjectToArray(properties.getAdviceChain(), this, 0));
        }
        return bean;
    }

    @Override
    public @Nullable Object invoke(MethodInvocation call) throws Throwable {
        if (implementsInterface(call.getMethod().getDeclaringClass())) {
            return call.getThis();
        }
        var tenancy = tenancies.getObject();
        var arguments = call.getArguments();
        var tenant = arguments.length > 0 && arguments[0] instanceof ConsumerRecord<?, ?> record
                ? new TenantScope(tenancy).tenantOf(record)
                : "";
        if (tenant.isEmpty()) {
            return call.proceed();
        }
        tenancy.databaseOf(tenant);
        tenancy.current().run(tenant, () -> {
            try {
                call.proceed(); // A method that takes a record returns nothing.
            } catch (Throwable e) {
                ReflectionUtils.rethrowRuntimeException(e);
            }
        });
        return null;
    }
}
