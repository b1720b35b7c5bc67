/// Messages between services: events (past tense) and commands (imperative) as records, in one package per owning
/// service. The `ce_type` header carries a type's name and major version. Consumers ignore unknown fields.
@NullMarked
package io.highwater.contracts;

import org.jspecify.annotations.NullMarked;
