package io.highwater.outbox.internal.schema;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/// Settings of the libraries' table setup at startup.
///
/// @param mode Whether the libraries create their tables, only check them, or do not access the database.
@ConfigurationProperties("highwater.schema")
public record SchemaSettings(@DefaultValue("migrate") Mode mode) {
    /// The way in which the tables are set up.
    public enum Mode {
        /// The libraries apply the missing scripts.
        MIGRATE,

        /// The application or its operator applies the scripts. A missing script fails startup.
        VALIDATE,

        /// The database is not accessed at startup.
        NONE
    }
}
