-- SagaSteps.compensate stores its reply under this name, and blocks the step with a row that has no reply.
UPDATE saga_step SET step = 'undo:reserve' WHERE step = 'release';

INSERT INTO saga_step (saga_id, step, done_at)
SELECT saga_id, 'reserve', changed_at FROM reservation WHERE state = 'RELEASED'
ON CONFLICT DO NOTHING;
