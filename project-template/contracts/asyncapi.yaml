# The messages as their readers know them. A test compares the classes with this file, and with -Dcontracts.accept
# writes a compatible change into it. Descriptions, examples and servers that you add are kept, but comments are not.
asyncapi: 3.1.0
info: {title: my-project, version: 1.0.0}
defaultContentType: application/json
channels:
  meetings_events:
    address: meetings_events
    messages:
      MeetingChanged.v1: {$ref: '#/components/messages/MeetingChanged.v1'}
  venue_commands:
    address: venue_commands
    messages:
      BookVenue.v1: {$ref: '#/components/messages/BookVenue.v1'}
      CancelVenue.v1: {$ref: '#/components/messages/CancelVenue.v1'}
  saga_replies:
    address: saga_replies
    messages:
      VenueBooked.v1: {$ref: '#/components/messages/VenueBooked.v1'}
      VenueCancelled.v1: {$ref: '#/components/messages/VenueCancelled.v1'}
      VenueRefused.v1: {$ref: '#/components/messages/VenueRefused.v1'}
  venue_events:
    address: venue_events
    messages:
      VenueBookingChanged.v1: {$ref: '#/components/messages/VenueBookingChanged.v1'}
operations:
  meetings-sends-meetings_events:
    action: send
    channel: {$ref: '#/channels/meetings_events'}
  meetings-sends-venue_commands:
    action: send
    channel: {$ref: '#/channels/venue_commands'}
  meetings-receives-saga_replies:
    action: receive
    channel: {$ref: '#/channels/saga_replies'}
  meetings-receives-meetings_events:
    action: receive
    channel: {$ref: '#/channels/meetings_events'}
  venue-sends-venue_events:
    action: send
    channel: {$ref: '#/channels/venue_events'}
  venue-sends-saga_replies:
    action: send
    channel: {$ref: '#/channels/saga_replies'}
  venue-receives-venue_commands:
    action: receive
    channel: {$ref: '#/channels/venue_commands'}
components:
  messages:
    BookVenue.v1:
      name: BookVenue.v1
      headers: {$ref: '#/components/schemas/Envelope'}
      payload:
        type: object
        properties:
          sagaId: {type: string, format: uuid}
          bookingId: {type: string, format: uuid}
          quantity: {type: integer, format: int32}
        required: [sagaId, bookingId, quantity]
    CancelVenue.v1:
      name: CancelVenue.v1
      headers: {$ref: '#/components/schemas/Envelope'}
      payload:
        type: object
        properties:
          sagaId: {type: string, format: uuid}
        required: [sagaId]
    MeetingChanged.v1:
      name: MeetingChanged.v1
      headers: {$ref: '#/components/schemas/Envelope'}
      payload:
        type: object
        properties:
          meetingId: {type: string, format: uuid}
          state:
            type: string
            enum: [REQUESTED, ANNOUNCED, CONFIRMED, CALLED_OFF]
        required: [meetingId, state]
    VenueBooked.v1:
      name: VenueBooked.v1
      headers: {$ref: '#/components/schemas/Envelope'}
      payload:
        type: object
        properties:
          bookingId: {type: string, format: uuid}
        required: [bookingId]
    VenueBookingChanged.v1:
      name: VenueBookingChanged.v1
      headers: {$ref: '#/components/schemas/Envelope'}
      payload:
        type: object
        properties:
          bookingId: {type: string, format: uuid}
          quantity: {type: integer, format: int32}
        required: [bookingId, quantity]
    VenueCancelled.v1:
      name: VenueCancelled.v1
      headers: {$ref: '#/components/schemas/Envelope'}
      payload: {type: object}
    VenueRefused.v1:
      name: VenueRefused.v1
      headers: {$ref: '#/components/schemas/Envelope'}
      payload:
        type: object
        properties:
          detail: {type: string}
        required: [detail]
  schemas:
    Envelope:
      description: The headers of a CloudEvent 1.0 in binary mode.
      type: object
      required: [ce_specversion, ce_id, ce_type, ce_source]
      properties:
        ce_specversion: {const: '1.0'}
        ce_id: {type: string, description: Stays the same when the message is sent again.}
        ce_type: {type: string, description: The name of the message with its major version.}
        ce_source: {type: string, description: The sending service.}
