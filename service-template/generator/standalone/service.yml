
courier:
  external: true
  port: 8050
  database: @database@
  reads: [orders_events, courier_commands]
  writes: [courier_events, saga_replies]
  page: /bookings
