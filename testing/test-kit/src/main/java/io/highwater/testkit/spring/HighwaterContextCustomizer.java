package io.highwater.testkit.spring;

import io.highwater.testkit.EmbeddedBroker;
import io.highwater.testkit.HighwaterTest;
import io.highwater.testkit.JsonFormat;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.sql.DataSource;
import org.springframework.beans.factory.support.DefaultSingletonBeanRegistry;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.event.ContextRefreshedEvent;
import org.springframework.core.env.MapPropertySource;
import org.springframework.test.context.ContextCustomizer;
import org.springframework.test.context.MergedContextConfiguration;
import org.springframework.util.ClassUtils;
import tools.jackson.databind.json.JsonMapper;

/// Starts a broker for an application context. Test classes with equal annotations can share the context.
record HighwaterContextCustomizer(HighwaterTest test) implements ContextCustomizer {
    private static final String NAME = "highwaterEmbeddedBroker";

    @Override
    public void customizeContext(ConfigurableApplicationContext context, MergedContextConfiguration configuration) {
        var broker = EmbeddedBroker.start(test);
        var beans = (DefaultSingletonBeanRegistry) context.getBeanFactory();
        beans.registerSingleton(NAME, broker);
        // The broker is registered first, so it is closed last, after the application's clients.
        beans.registerDisposableBean(NAME, broker::close);
        var address = Map.<String, Object>of(
                "spring.kafka.bootstrap-servers", broker.bootstrapServers(),
                "highwater.bootstrap-servers", broker.bootstrapServers());
        context.getEnvironment().getPropertySources().addFirst(new MapPropertySource(NAME, address));
        var connected = new AtomicBoolean();
        context.addApplicationListener(event -> {
            // After the refresh, the application has created its tables and topics.
            if (event instanceof ContextRefreshedEvent refreshed
                    && refreshed.getApplicationContext().equals(context)
                    && connected.compareAndSet(false, true)) {
                connect(broker, context);
            }
        });
    }

    private void connect(EmbeddedBroker broker, ApplicationContext context) {
        if (ClassUtils.isPresent("tools.jackson.databind.json.JsonMapper", context.getClassLoader())) {
            var mapper = context.getBeanProvider(JsonMapper.class).getIfUnique();
            if (mapper != null) {
                broker.usePayloadFormat(new JsonFormat(mapper));
            }
        }
        if (test.relay()) {
            startRelay(broker, context);
        }
    }

    private static void startRelay(EmbeddedBroker broker, ApplicationContext context) {
        var dataSource = context.getBeanProvider(DataSource.class).getIfUnique();
        if (dataSource == null) {
            throw new IllegalStateException("@HighwaterTest(relay = true) needs one DataSource bean, or a primary one."
                    + " Otherwise call startRelay on the EmbeddedBroker.");
        }
        var user = context.getEnvironment().getProperty("highwater.relay.user");
        if (user == null) {
            broker.startRelay(dataSource);
        } else {
            broker.startRelay(dataSource, user, context.getEnvironment().getProperty("highwater.relay.password", ""));
        }
    }
}
