# The entries that each service adds to a project's files. service-template/generator/entries.yml describes the format.

services.yml:
# Allows the first service that runs sagas to send commands to the new service.
- before: '^ +reads: \[[^\]]*saga_replies.*\n +writes: \[[^\]]*\w( *,?\s*\])'
  text: ', venue_commands'
  optional: true
- before: '^(?:#.*\n)*outbox-relay:|\z'
  text: |2+
    venue:
      port: 8051
      database: @database@
      reads: [venue_commands]
      writes: [venue_events, saga_replies]
      page: /bookings

contracts/src/test/java/com/example/myproject/contracts/ContractsTest.java:
- before: '^ *\.(?:services|assertCompatibleWith)\('
  text: |2
                    .topic(VenueMessages.COMMANDS, VenueMessages.Book.class, VenueMessages.Cancel.class)
                    .topic(VenueMessages.REPLIES, VenueMessages.Reply.class)
                    .topic(VenueMessages.EVENTS, VenueMessages.BookingChanged.class)

pom.xml:
- before: '^ *</modules>'
  text: |2
        <module>venue</module>

docker-compose.yml:
- before: '^ *HIGHWATER_CONSOLE_OUTBOX_RELAY:'
  text: |2
      HIGHWATER_CONSOLE_VENUE: http://venue:8080
- before: '^  outbox-relay:'
  text: |2+
      venue:
        <<: *service
        image: my-project/venue
        build: {context: ., args: {SERVICE: venue}}
        ports: ["127.0.0.1:${HIGHWATER_PORT_VENUE:-8051}:8080"]

