CREATE TABLE orders (
    id uuid PRIMARY KEY, user_id text NOT NULL, sku text NOT NULL, quantity integer NOT NULL, total_cents bigint NOT NULL,
    status text NOT NULL, placed_at timestamptz NOT NULL, shipped_at timestamptz);
CREATE INDEX ON orders (user_id, id);
CREATE INDEX ON orders (status, id);
CREATE TABLE order_history (id uuid PRIMARY KEY, order_id uuid NOT NULL REFERENCES orders, status text NOT NULL);
CREATE TABLE item (sku text PRIMARY KEY, reserved integer NOT NULL);
CREATE TABLE reservation (order_id uuid PRIMARY KEY, sku text NOT NULL, quantity integer NOT NULL);
CREATE TABLE customer (user_id text PRIMARY KEY, authorized_cents bigint NOT NULL, captured_cents bigint NOT NULL);
CREATE TABLE payment (order_id uuid PRIMARY KEY, user_id text NOT NULL, amount_cents bigint NOT NULL, state text NOT NULL);
CREATE INDEX ON payment (user_id);

INSERT INTO item SELECT 'item-' || n, 0 FROM generate_series(0, 19) n;
INSERT INTO customer SELECT 'user-' || n, 0, 0 FROM generate_series(0, 499) n;
