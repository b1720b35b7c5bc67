package io.highwater.rest;

import org.springframework.boot.actuate.autoconfigure.web.ManagementContextConfiguration;
import org.springframework.boot.actuate.autoconfigure.web.ManagementContextType;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.web.servlet.FilterRegistrationBean;
import org.springframework.context.annotation.Bean;

/// Guards a separate `management.server.port`, which has none of the service's filters but serves the relay's actions.
@ManagementContextConfiguration(value = ManagementContextType.CHILD, proxyBeanMethods = false)
@ConditionalOnBean(CrossSiteRequestFilter.class)
class ManagementPortGuard {
    @Bean
    FilterRegistrationBean<CrossSiteRequestFilter> browserGuardRegistration(CrossSiteRequestFilter guard) {
        return new FilterRegistrationBean<>(guard);
    }
}
