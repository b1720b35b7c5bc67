package io.highwater.rest;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Condition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.context.annotation.Conditional;
import org.springframework.core.env.Environment;
import org.springframework.core.type.AnnotatedTypeMetadata;

/// Applies the [BrowserRules] to a service without tokens. A service with tokens does not need them, because browsers
/// do not attach tokens automatically. A bean named `browserGuard` replaces the filter.
@AutoConfiguration
@ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.SERVLET)
@Conditional(BrowserGuardAutoConfiguration.WithoutTokens.class)
public class BrowserGuardAutoConfiguration {
    @Bean
    @ConditionalOnMissingBean(name = "browserGuard")
    CrossSiteRequestFilter browserGuard(Environment environment, List<OwnHost> ownHosts) {
        var settings = RestSettings.of(environment);
        var hosts = new HashSet<>(settings.hosts());
        // Allows any host, because a gateway's host names are unknown unless the settings list them.
        if (settings.open() && hosts.isEmpty()) {
            hosts.add(BrowserRules.ANY);
        }
        // Other containers reach this service by its application name.
        hosts.add(environment.getProperty("spring.application.name", "localhost"));
        ownHosts.forEach(own -> hosts.add(own.name()));
        return new CrossSiteRequestFilter(new BrowserRules(hosts, Set.copyOf(settings.origins())));
    }

    static final class WithoutTokens implements Condition {
        @Override
        public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
            return !AccessDefaults.needsTokens(context.getEnvironment());
        }
    }
}
