package io.highwater.listeners.forms;

import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Future;
import org.springframework.kafka.annotation.KafkaHandler;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.support.KafkaHeaders;
import org.springframework.messaging.Message;
import org.springframework.messaging.handler.annotation.SendTo;
import org.springframework.messaging.support.GenericMessage;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.annotation.EnableAsync;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/// Forms that vary the return type of a listener method.
interface ResultForms {
    class Value extends Form {
        @KafkaListener(topics = TOPIC)
        String on(Visit visit) {
            handle(visit);
            return "done";
        }
    }

    class OfCompletableFuture extends Form {
        @KafkaListener(topics = TOPIC)
        CompletableFuture<Void> on(Visit visit) {
            return handleLater(visit);
        }
    }

    class OfCompletionStage extends Form {
        @KafkaListener(topics = TOPIC)
        CompletionStage<Void> on(Visit visit) {
            return handleLater(visit).minimalCompletionStage();
        }
    }

    @KafkaListener(topics = Form.TOPIC)
    class OfMono extends Form {
        @KafkaHandler
        Mono<Void> on(Visit visit) {
            return Mono.fromFuture(() -> handleLater(visit));
        }
    }

    class OfFlux extends Form {
        @KafkaListener(topics = TOPIC)
        Flux<Visit> on(Visit visit) {
            return Flux.just(visit).doOnNext(this::handle);
        }
    }

    @EnableAsync
    class AsyncWithFuture extends Form {
        @Async
        @KafkaListener(topics = TOPIC)
        Future<Boolean> on(Visit visit) {
            handleElsewhere(visit);
            return CompletableFuture.completedFuture(true);
        }
    }

    @Row(refusal = "remove @Async")
    @EnableAsync
    class AsyncWithoutResult extends Form {
        @Async
        @KafkaListener(topics = TOPIC)
        void on(Visit visit) {
            handle(visit);
        }
    }

    @Row(refusal = "call Outbox.append")
    class SentTo extends Form {
        @KafkaListener(topics = TOPIC)
        @SendTo("confirmations")
        Visit on(Visit visit) {
            return visit;
        }
    }

    @Row(refusal = "call Outbox.append")
    @KafkaListener(topics = Form.TOPIC)
    @SendTo("confirmations")
    class SentToByItsClass extends Form {
        @KafkaHandler
        Visit on(Visit visit) {
            return visit;
        }
    }

    @Row(refusal = "call Outbox.append")
    class OfMessage extends Form {
        @KafkaListener(topics = TOPIC)
        Message<Visit> on(Visit visit) {
            return new GenericMessage<>(visit, Map.of(KafkaHeaders.TOPIC, "confirmations"));
        }
    }
}
