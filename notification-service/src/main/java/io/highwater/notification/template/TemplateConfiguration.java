package io.highwater.notification.template;

import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/// Loads the message templates once, at startup.
@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties(TemplateSettings.class)
class TemplateConfiguration {
    @Bean
    TemplateRenderer templates(TemplateSettings settings) {
        return new TemplateRenderer(TemplateLoader.read(settings));
    }
}
