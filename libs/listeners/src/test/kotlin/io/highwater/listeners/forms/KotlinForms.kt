package io.highwater.listeners.forms

import kotlinx.coroutines.delay
import kotlinx.coroutines.flow.Flow
import kotlinx.coroutines.flow.flow
import org.springframework.kafka.annotation.KafkaHandler
import org.springframework.kafka.annotation.KafkaListener
import org.springframework.kafka.support.Acknowledgment
import org.springframework.messaging.Message

/** Listener forms that are specific to Kotlin. Only the full test tier compiles them. */
internal interface KotlinForms {
    class Suspending : Form() {
        @KafkaListener(topics = [TOPIC])
        suspend fun on(visit: Visit, acknowledgment: Acknowledgment) {
            delay(10)
            handleElsewhere(visit)
            acknowledgment.acknowledge()
        }
    }

    @KafkaListener(topics = [Form.TOPIC])
    class SuspendingHandler : Form() {
        @KafkaHandler
        suspend fun on(visit: Visit): Visit {
            handle(visit)
            delay(10)
            return visit
        }
    }

    class SuspendingWithList : Form() {
        @KafkaListener(topics = [TOPIC], batch = "true")
        suspend fun on(messages: List<Message<Visit>>) {
            delay(10)
            messages.forEach { handleElsewhere(it.payload) }
        }
    }

    class OfFlow : Form() {
        @KafkaListener(topics = [TOPIC])
        fun on(visit: Visit): Flow<Unit> = flow {
            delay(10)
            emit(handleElsewhere(visit))
        }
    }
}
