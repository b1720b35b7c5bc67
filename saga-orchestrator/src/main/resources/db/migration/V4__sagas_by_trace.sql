-- The trace id in 00-<trace id>-<span id>-<flags>: from a line of a log to its order.
CREATE INDEX saga_instance_trace ON saga_instance (substr(traceparent, 4, 32));
