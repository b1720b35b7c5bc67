package io.highwater.notification.template;

import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/// Reads the texts once, at the start.
@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties(TemplateSettings.class)
class TemplateConfiguration {
    @Bean
    TemplateRenderer templates(TemplateSettings settings) {
        return new TemplateRenderer(TemplateLoader.read(settings));
    }
}
