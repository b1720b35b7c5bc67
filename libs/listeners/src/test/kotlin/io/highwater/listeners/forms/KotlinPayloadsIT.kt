package io.highwater.listeners.forms

import io.highwater.outbox.internal.message.PayloadReader
import org.assertj.core.api.Assertions.assertThat
import org.assertj.core.api.Assertions.assertThatThrownBy
import org.junit.jupiter.api.Test
import tools.jackson.databind.json.JsonMapper

/** Kotlin's `@Nullable` is not retained at run time. */
internal class KotlinPayloadsIT {
    data class Invoice(var note: String? = null, var cents: Long = 0)

    private fun read(json: String) =
        PayloadReader(JsonMapper.shared()).read(json.toByteArray(), "Invoice.v1", Invoice::class.java)

    @Test
    fun onlyAFieldOfANullableTypeMayBeAbsent() {
        assertThat(read("""{"cents": 5}""")).isEqualTo(Invoice(cents = 5))
        assertThatThrownBy { read("""{"amount": 5}""") }.hasMessage("Invoice.v1.cents is missing")
    }
}
