# The messages as their readers know them. A test compares the classes with this file, and with -Dcontracts.accept
# writes a compatible change into it. Descriptions, examples and servers that you add are kept, but comments are not.
asyncapi: 3.1.0
info: {title: Messages, version: 1.0.0}
defaultContentType: application/json
channels:
  loans:
    address: loans
    messages:
      BookLent.v1: {$ref: '#/components/messages/BookLent.v1'}
operations:
  desk-sends-loans:
    action: send
    channel: {$ref: '#/channels/loans'}
  mail-receives-loans:
    action: receive
    channel: {$ref: '#/channels/loans'}
components:
  messages:
    BookLent.v1:
      name: BookLent.v1
      headers: {$ref: '#/components/schemas/Envelope'}
      payload:
        type: object
        properties:
          loan: {type: string, format: uuid}
          isbn: {type: string}
          note:
            type: [string, 'null']
          cover:
            type: [string, 'null']
            enum: [HARD, 'NO', null]
        required: [loan, isbn]
    urn_library_Stocktaking.v1:
      name: urn:library/Stocktaking.v1
      headers: {$ref: '#/components/schemas/Envelope'}
      payload:
        type: object
        properties:
          shelf:
            type: object
            properties:
              name: {type: string}
              below:
                type: array
                items: {x-recursive: true}
            required: [name, below]
          hours:
            type: object
            propertyNames:
              enum: [MONDAY, TUESDAY, WEDNESDAY, THURSDAY, FRIDAY, SATURDAY, SUNDAY]
            additionalProperties:
              type: array
              items: {type: string, format: duration}
          copies:
            type: array
            uniqueItems: true
            items: {type: integer, format: int64}
          value: {type: number, format: decimal}
          weight: {type: number, format: double}
          closed: {type: boolean}
          floor:
            type: integer
            enum: [0]
          at: {type: string, format: local-date-time}
          next: {type: string, format: dd.MM.yyyy}
          first_pages: {type: integer, format: int32}
          best:
            anyOf:
            - title: Bundle
              type: object
              properties:
                parts:
                  type: array
                  items: {x-recursive: true}
                kind: {const: Bundle}
              required: [parts]
            - title: Paper
              type: object
              properties:
                pages: {type: integer, format: int32}
                kind: {const: Paper}
              required: [pages]
            - {type: 'null'}
          fees:
            type: array
            items:
              anyOf:
              - title: Late
                type: array
                items:
                - {const: Late}
                - type: object
                  properties:
                    days: {type: integer, format: int32}
                  required: [days]
          anything: {}
        required: [shelf, hours, copies, value, weight, closed, floor, at, next, first_pages, fees, anything]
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
