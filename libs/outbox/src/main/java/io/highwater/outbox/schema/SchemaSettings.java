package io.highwater.outbox.schema;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/// What the libraries do about their tables at the start.
///
/// @param mode Whether the libraries create their tables, only check that they exist, or leave the database alone.
@ConfigurationProperties("highwater.schema")
public record SchemaSettings(@DefaultValue("migrate") Mode mode) {
    /// Who creates the tables.
    public enum Mode {
        /// The libraries apply the scripts that the database lacks.
        MIGRATE,

        /// The application or its operator has applied them. A missing table ends the start.
        VALIDATE,

        /// The database is not used at the start.
        NONE
    }
}
