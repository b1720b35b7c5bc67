-- Tells a repeated start from one with other data, after the saga has changed its data. Null for older sagas.
ALTER TABLE saga_instance ADD COLUMN IF NOT EXISTS start_digest text;

-- A saga that an operator has turned back would still pass the operator's reason to its rejection.
UPDATE saga_instance s SET state = jsonb_set(state, '{failure,detail}', '"cancelled by an operator"')
WHERE status NOT IN ('COMPLETED', 'REJECTED')
  AND EXISTS (SELECT FROM saga_log l WHERE l.saga_id = s.saga_id AND l.what = 'OPERATOR_COMPENSATED');
