package io.highwater.ledger.server;

import io.highwater.ledger.LedgerJson;
import io.highwater.ledger.LedgerPage;
import io.highwater.ledger.Repair;
import io.highwater.ledger.RepairRefusedException;
import io.highwater.outbox.web.Between;
import io.highwater.outbox.web.RefusedRequestException;
import io.highwater.outbox.web.Text;
import io.highwater.outbox.web.Violation;
import io.highwater.rest.Caller;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotBlank;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Size;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.dao.DataIntegrityViolationException;
import org.springframework.http.HttpStatus;
import org.springframework.http.ProblemDetail;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.transaction.support.TransactionOperations;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;
import tools.jackson.core.JacksonException;

/// Exposes this service's ledgers to operators, and applies their repairs.
@RestController
@RequestMapping("/ledgers/{name}")
class LedgerController {
    private final List<Ledger<?, ?>> ledgers;
    private final RepairAudit audit;
    private final TransactionOperations transactions;

    LedgerController(List<Ledger<?, ?>> ledgers, JdbcClient jdbc, TransactionOperations transactions) {
        this.ledgers = ledgers;
        this.audit = new RepairAudit(jdbc);
        this.transactions = transactions;
    }

    record LookupRequest(
            @NotNull @Size(min = 1, max = LedgerPage.MAX_ITEMS)
            List<String> keys) {}

    /// @param repair the JSON of the ledger's repair type
    /// @param expectedSetAt the time of each customer's limit or item's count, unless a later request has set it
    record RepairRequest(
            @NotNull Map<String, Object> repair,
            @Nullable Map<String, Instant> expectedSetAt,
            @NotBlank @Text(max = 128) String operator,
            @NotBlank @Text(max = 1000) String reason) {}

    record RepairResult(boolean changed) {}

    @GetMapping
    LedgerPage<?> entries(
            @PathVariable String name,
            @RequestParam(defaultValue = "") String after,
            @RequestParam(defaultValue = "100") @Between(min = 1, max = LedgerPage.MAX_ITEMS) int limit) {
        return read(ledger(name), new Selection(List.of(), after, limit));
    }

    @PostMapping("/lookup")
    LedgerPage<?> lookUp(@PathVariable String name, @Valid @RequestBody LookupRequest request) {
        return read(ledger(name), new Selection(request.keys(), "", LedgerPage.MAX_ITEMS));
    }

    @GetMapping("/repairs")
    List<RepairAudit.AuditEntry> repairs(
            @PathVariable String name,
            @RequestParam Optional<Long> before,
            @RequestParam(defaultValue = "100") @Between(min = 1, max = LedgerPage.MAX_ITEMS) int limit) {
        return audit.before(ledger(name).type().name(), before.orElse(Long.MAX_VALUE), limit);
    }

    @PostMapping("/repairs")
    RepairResult repair(@PathVariable String name, @Valid @RequestBody RepairRequest request) {
        return apply(ledger(name), request, Caller.name(request.operator()));
    }

    @ExceptionHandler
    ProblemDetail refused(RepairRefusedException e) {
        return ProblemDetail.forStatusAndDetail(HttpStatus.CONFLICT, e.getMessage());
    }

    /// Responds with 400 when an entity or a table constraint rejects a value, including a malformed key.
    @ExceptionHandler({IllegalArgumentException.class, ArithmeticException.class, DataIntegrityViolationException.class
    })
    ProblemDetail invalid(RuntimeException e) {
        var cause = e instanceof DataIntegrityViolationException sql ? sql.getMostSpecificCause() : e;
        return ProblemDetail.forStatusAndDetail(
                HttpStatus.BAD_REQUEST,
                String.valueOf(cause.getMessage()).lines().findFirst().orElse(""));
    }

    private static LedgerPage<?> read(Ledger<?, ?> ledger, Selection selection) {
        return new LedgerPage<>(
                ledger.reader().apply(selection), ledger.keptSince().get());
    }

    private <R extends Repair> RepairResult apply(Ledger<?, R> ledger, RepairRequest request, String operator) {
        var repair = decode(request, ledger.type().repair());
        var expectedSetAt = Objects.requireNonNullElse(request.expectedSetAt(), Map.<String, Instant>of());
        return transactions.execute(_ -> {
            var changed = ledger.repairer().apply(repair, expectedSetAt, operator, request.reason());
            if (changed) {
                audit.add(ledger.type().name(), repair, operator, request.reason());
            }
            return new RepairResult(changed);
        });
    }

    private static <R> R decode(RepairRequest request, Class<R> type) {
        try {
            return LedgerJson.MAPPER.convertValue(request.repair(), type);
        } catch (JacksonException e) {
            throw new RefusedRequestException(
                    "repair", "is not a valid %s: %s".formatted(type.getSimpleName(), e.getOriginalMessage()));
        }
    }

    private Ledger<?, ?> ledger(String name) {
        var names = ledgers.stream().map(ledger -> ledger.type().name()).toList();
        if (!names.contains(name)) {
            throw new RefusedRequestException(
                    HttpStatus.NOT_FOUND, new Violation("name", "must be " + String.join(" or ", names), name));
        }
        return ledgers.get(names.indexOf(name));
    }
}
