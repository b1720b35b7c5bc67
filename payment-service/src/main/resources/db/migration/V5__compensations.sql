-- SagaSteps.compensate stores its reply under this name, and blocks the step with a row that has no reply.
UPDATE saga_step SET step = 'undo:authorize' WHERE step = 'void';

INSERT INTO saga_step (saga_id, step, done_at)
SELECT saga_id, 'authorize', changed_at FROM payment WHERE state = 'VOIDED'
ON CONFLICT DO NOTHING;
