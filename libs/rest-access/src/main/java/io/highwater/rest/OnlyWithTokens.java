package io.highwater.rest;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.autoconfigure.AutoConfigurationImportFilter;
import org.springframework.boot.autoconfigure.AutoConfigurationMetadata;
import org.springframework.context.EnvironmentAware;
import org.springframework.context.annotation.Condition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.core.env.Environment;
import org.springframework.core.type.AnnotatedTypeMetadata;

/// Disables Spring Security in a service without tokens, where it would require a generated password and slow startup.
/// As a `@Conditional`, it also disables a configuration class of the service.
public final class OnlyWithTokens implements AutoConfigurationImportFilter, Condition, EnvironmentAware {
    private boolean needsTokens = true;

    @Override
    public void setEnvironment(Environment environment) {
        needsTokens = AccessDefaults.needsTokens(environment);
    }

    @Override
    public boolean[] match(@Nullable String[] configurations, AutoConfigurationMetadata metadata) {
        var matches = new boolean[configurations.length];
        for (int index = 0; index < matches.length; index++) {
            String name = String.valueOf(configurations[index]);
            matches[index] = needsTokens
                    || !(name.startsWith("org.springframework.boot.security.")
                            || name.equals("io.highwater.rest.RestAccessAutoConfiguration"));
        }
        return matches;
    }

    @Override
    public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
        return AccessDefaults.needsTokens(context.getEnvironment());
    }
}
