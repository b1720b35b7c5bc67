# The services of this project, for './highwater up', the relay and the console. './highwater new service NAME' adds one.
meetings:
  port: 8050
  database: meetings
  reads: [saga_replies, meetings_events]
  writes: [meetings_events, venue_commands]
  groups: [meetings-counts]
  page: /sagas

venue:
  port: 8051
  database: venue
  reads: [venue_commands]
  writes: [venue_events, saga_replies]
  page: /bookings

# Highwater provides the relay and the console.
outbox-relay:
  port: 8087
  heap: 256m
  writes: [outbox_quarantine, outbox_quarantine_decisions, __outbox_positions]
  label: relay
  page: /actuator/relay

console:
  port: 8080
