package io.highwater.notification.template;

import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;

/// Settings under `highwater.notification.texts`.
///
/// @param directory a directory of files such as `en.properties`, which override bundled templates or add languages
@ConfigurationProperties("highwater.notification.texts")
record TemplateSettings(@Nullable Path directory) {}
