# The messages as their readers know them. A test compares the classes with this file, and with -Dcontracts.accept
# writes a compatible change into it. Descriptions, examples and servers that you add are kept, but comments are not.
asyncapi: 3.1.0
info: {title: Highwater, version: 2.0.0, description: 'Events, commands and replies of the platform, as CloudEvents 1.0 in
    binary mode: the value is the payload as JSON, everything else is in headers. Delivered at least once, in commit order
    for each key. A message that is sent again has the same ce_id.'}
defaultContentType: application/json
servers:
  local: {host: 'localhost:9092', protocol: kafka, description: 'The bundled broker, or any Kafka cluster'}
channels:
  orders_events:
    address: orders_events
    description: Changes of orders. The events of one user, and so of one order, stay in order.
    x-key: userId
    messages:
      CancellationRequested.v1: {$ref: '#/components/messages/CancellationRequested.v1'}
      OrderConfirmed.v1: {$ref: '#/components/messages/OrderConfirmed.v1'}
      OrderPlaced.v1: {$ref: '#/components/messages/OrderPlaced.v1'}
      OrderRejected.v1: {$ref: '#/components/messages/OrderRejected.v1'}
      OrderReturned.v1: {$ref: '#/components/messages/OrderReturned.v1'}
      OrderShipped.v1: {$ref: '#/components/messages/OrderShipped.v1'}
      ReturnRejected.v1: {$ref: '#/components/messages/ReturnRejected.v1'}
      ReturnRequested.v1: {$ref: '#/components/messages/ReturnRequested.v1'}
  order_commands:
    address: order_commands
    description: Commands of the sagas to the order service; replies are on orders_events.
    x-key: sagaId
    messages:
      CompleteReturn.v1: {$ref: '#/components/messages/CompleteReturn.v1'}
      ConfirmOrder.v1: {$ref: '#/components/messages/ConfirmOrder.v1'}
      RejectOrder.v1: {$ref: '#/components/messages/RejectOrder.v1'}
      RejectReturn.v1: {$ref: '#/components/messages/RejectReturn.v1'}
      ShipOrder.v1: {$ref: '#/components/messages/ShipOrder.v1'}
  inventory_commands:
    address: inventory_commands
    description: Commands of the sagas to the inventory service; replies are on saga_replies.
    x-key: sagaId
    messages:
      ReleaseStock.v1: {$ref: '#/components/messages/ReleaseStock.v1'}
      ReserveStock.v1: {$ref: '#/components/messages/ReserveStock.v1'}
      ReturnStock.v1: {$ref: '#/components/messages/ReturnStock.v1'}
  payment_commands:
    address: payment_commands
    description: Commands of the sagas to the payment service; replies are on saga_replies.
    x-key: sagaId
    messages:
      AuthorizePayment.v1: {$ref: '#/components/messages/AuthorizePayment.v1'}
      CapturePayment.v1: {$ref: '#/components/messages/CapturePayment.v1'}
      RefundPayment.v1: {$ref: '#/components/messages/RefundPayment.v1'}
      VoidPayment.v1: {$ref: '#/components/messages/VoidPayment.v1'}
  saga_replies:
    address: saga_replies
    description: Replies of the participants; the header ce_causationid contains the id of the command.
    x-key: sagaId
    messages:
      PaymentAuthorized.v1: {$ref: '#/components/messages/PaymentAuthorized.v1'}
      PaymentCaptured.v1: {$ref: '#/components/messages/PaymentCaptured.v1'}
      PaymentDeclined.v1: {$ref: '#/components/messages/PaymentDeclined.v1'}
      PaymentRefunded.v1: {$ref: '#/components/messages/PaymentRefunded.v1'}
      PaymentVoided.v1: {$ref: '#/components/messages/PaymentVoided.v1'}
      RefundDeclined.v1: {$ref: '#/components/messages/RefundDeclined.v1'}
      StockRejected.v1: {$ref: '#/components/messages/StockRejected.v1'}
      StockReleased.v1: {$ref: '#/components/messages/StockReleased.v1'}
      StockReserved.v1: {$ref: '#/components/messages/StockReserved.v1'}
      StockReturned.v1: {$ref: '#/components/messages/StockReturned.v1'}
  inventory_events:
    address: inventory_events
    description: Changes of the stock of an item.
    x-key: sku
    messages:
      StockChanged.v1: {$ref: '#/components/messages/StockChanged.v1'}
  payment_events:
    address: payment_events
    description: Changes of the credit of a customer.
    x-key: userId
    messages:
      CreditChanged.v1: {$ref: '#/components/messages/CreditChanged.v1'}
  notifications_dlq:
    address: notifications_dlq
    description: Failed deliveries that will be retried later.
    x-key: userId
    messages:
      DeliveryFailed.v1: {$ref: '#/components/messages/DeliveryFailed.v1'}
  notifications_parked:
    address: notifications_parked
    description: Deliveries that are not retried any more, with their history.
    x-key: userId
    messages:
      DeliveryParked.v1: {$ref: '#/components/messages/DeliveryParked.v1'}
  review_requests:
    address: review_requests
    description: Scheduled requests for a review. The topic exists only with highwater.reviews.enabled=true.
    x-key: userId
    messages:
      ReviewRequested.v1: {$ref: '#/components/messages/ReviewRequested.v1'}
operations:
  order-service-sends-orders_events:
    action: send
    channel: {$ref: '#/channels/orders_events'}
  saga-orchestrator-receives-orders_events:
    action: receive
    channel: {$ref: '#/channels/orders_events'}
  notification-service-receives-orders_events:
    action: receive
    channel: {$ref: '#/channels/orders_events'}
  order-insights-receives-orders_events:
    action: receive
    channel: {$ref: '#/channels/orders_events'}
  connect-worker-receives-orders_events:
    action: receive
    channel: {$ref: '#/channels/orders_events'}
  inventory-service-receives-orders_events:
    action: receive
    channel: {$ref: '#/channels/orders_events'}
  saga-orchestrator-sends-order_commands:
    action: send
    channel: {$ref: '#/channels/order_commands'}
  order-service-receives-order_commands:
    action: receive
    channel: {$ref: '#/channels/order_commands'}
  saga-orchestrator-sends-inventory_commands:
    action: send
    channel: {$ref: '#/channels/inventory_commands'}
  inventory-service-receives-inventory_commands:
    action: receive
    channel: {$ref: '#/channels/inventory_commands'}
  saga-orchestrator-sends-payment_commands:
    action: send
    channel: {$ref: '#/channels/payment_commands'}
  payment-service-receives-payment_commands:
    action: receive
    channel: {$ref: '#/channels/payment_commands'}
  inventory-service-sends-saga_replies:
    action: send
    channel: {$ref: '#/channels/saga_replies'}
  payment-service-sends-saga_replies:
    action: send
    channel: {$ref: '#/channels/saga_replies'}
  saga-orchestrator-receives-saga_replies:
    action: receive
    channel: {$ref: '#/channels/saga_replies'}
  inventory-service-sends-inventory_events:
    action: send
    channel: {$ref: '#/channels/inventory_events'}
  payment-service-sends-payment_events:
    action: send
    channel: {$ref: '#/channels/payment_events'}
  notification-dead-letter-worker-sends-notifications_dlq:
    action: send
    channel: {$ref: '#/channels/notifications_dlq'}
  notification-service-sends-notifications_dlq:
    action: send
    channel: {$ref: '#/channels/notifications_dlq'}
  notification-dead-letter-worker-receives-notifications_dlq:
    action: receive
    channel: {$ref: '#/channels/notifications_dlq'}
  notification-dead-letter-worker-sends-notifications_parked:
    action: send
    channel: {$ref: '#/channels/notifications_parked'}
  notification-service-sends-notifications_parked:
    action: send
    channel: {$ref: '#/channels/notifications_parked'}
  order-service-sends-review_requests:
    action: send
    channel: {$ref: '#/channels/review_requests'}
  notification-service-receives-review_requests:
    action: receive
    channel: {$ref: '#/channels/review_requests'}
components:
  messages:
    OrderPlaced.v1:
      headers: {$ref: '#/components/schemas/Envelope'}
      payload:
        type: object
        properties:
          orderId: {type: string, format: uuid}
          userId: {type: string}
          lines:
            type: array
            items:
              type: object
              properties:
                sku: {type: string, description: the item's stock keeping unit}
                quantity: {type: integer, format: int32, description: 'pieces, at least 1'}
                unitPriceCents: {type: integer, format: int64, description: price of one piece in whole cents}
              required: [sku, quantity, unitPriceCents]
          totalCents: {type: integer, format: int64}
          placedAt: {type: string, format: date-time}
        required: [orderId, userId, lines, totalCents, placedAt]
        description: An order was accepted and is `PENDING` until its saga ends.
      name: OrderPlaced.v1
    OrderConfirmed.v1:
      name: OrderConfirmed.v1
      headers: {$ref: '#/components/schemas/Envelope'}
      payload:
        type: object
        properties:
          orderId: {type: string, format: uuid}
          userId: {type: string}
          totalCents: {type: integer, format: int64}
          confirmedAt: {type: string, format: date-time}
        required: [orderId, userId, totalCents, confirmedAt]
        description: 'Stock is reserved and the payment captured: the order will be shipped.'
    OrderShipped.v1:
      name: OrderShipped.v1
      headers: {$ref: '#/components/schemas/Envelope'}
      payload:
        type: object
        properties:
          orderId: {type: string, format: uuid}
          userId: {type: string}
          trackingNumber: {type: string}
          shippedAt: {type: string, format: date-time}
        required: [orderId, userId, trackingNumber, shippedAt]
        description: The order left the warehouse; only a return can follow.
    OrderRejected.v1:
      name: OrderRejected.v1
      headers: {$ref: '#/components/schemas/Envelope'}
      payload:
        type: object
        properties:
          orderId: {type: string, format: uuid}
          userId: {type: string}
          reason: {type: string}
          detail: {type: string}
          rejectedAt: {type: string, format: date-time}
        required: [orderId, userId, reason, detail, rejectedAt]
        description: The order was refused, and everything done for it taken back; final. `reason` is `OUT_OF_STOCK`, `CREDIT_EXCEEDED`
          or another upper-case code; `detail` is for people.
    CancellationRequested.v1:
      name: CancellationRequested.v1
      headers: {$ref: '#/components/schemas/Envelope'}
      payload:
        type: object
        properties:
          orderId: {type: string, format: uuid}
          userId: {type: string}
          reason: {type: string}
          requestedAt: {type: string, format: date-time}
          operator:
            type: [string, 'null']
          note:
            type: [string, 'null']
        required: [orderId, userId, reason, requestedAt]
        description: The customer or an operator wants to cancel a pending order. Whether that comes in time, its saga decides.
    ReturnRequested.v1:
      name: ReturnRequested.v1
      headers: {$ref: '#/components/schemas/Envelope'}
      payload:
        type: object
        properties:
          orderId: {type: string, format: uuid}
          userId: {type: string}
          reason: {type: string}
          requestedAt: {type: string, format: date-time}
        required: [orderId, userId, reason, requestedAt]
        description: The customer sends a shipped order back. reason is in the customer's own words and may be empty.
    OrderReturned.v1:
      name: OrderReturned.v1
      headers: {$ref: '#/components/schemas/Envelope'}
      payload:
        type: object
        properties:
          orderId: {type: string, format: uuid}
          userId: {type: string}
          refundedCents: {type: integer, format: int64}
          returnedAt: {type: string, format: date-time}
        required: [orderId, userId, refundedCents, returnedAt]
        description: The goods are back on the shelf and the money is paid back; final.
    ReturnRejected.v1:
      name: ReturnRejected.v1
      headers: {$ref: '#/components/schemas/Envelope'}
      payload:
        type: object
        properties:
          orderId: {type: string, format: uuid}
          userId: {type: string}
          reason: {type: string}
          detail: {type: string}
          rejectedAt: {type: string, format: date-time}
        required: [orderId, userId, reason, detail, rejectedAt]
        description: The order stays with its customer, and nothing was paid back; final. reason is an upper-case code, detail
          is for people.
    ReviewRequested.v1:
      name: ReviewRequested.v1
      headers: {$ref: '#/components/schemas/Envelope'}
      payload:
        type: object
        properties:
          orderId: {type: string, format: uuid}
          userId: {type: string}
          shippedAt: {type: string, format: date-time}
        required: [orderId, userId, shippedAt]
        description: The customer has had the order for a while, and has not asked to return it.
    ConfirmOrder.v1:
      name: ConfirmOrder.v1
      headers: {$ref: '#/components/schemas/Envelope'}
      payload:
        type: object
        properties:
          sagaId: {type: string, format: uuid}
          orderId: {type: string, format: uuid}
        required: [sagaId, orderId]
        description: Confirm a pending order; answered by OrderConfirmed.
    ShipOrder.v1:
      name: ShipOrder.v1
      headers: {$ref: '#/components/schemas/Envelope'}
      payload:
        type: object
        properties:
          sagaId: {type: string, format: uuid}
          orderId: {type: string, format: uuid}
        required: [sagaId, orderId]
        description: Ship a confirmed order; answered by OrderShipped.
    RejectOrder.v1:
      name: RejectOrder.v1
      headers: {$ref: '#/components/schemas/Envelope'}
      payload:
        type: object
        properties:
          sagaId: {type: string, format: uuid}
          orderId: {type: string, format: uuid}
          reason: {type: string}
          detail: {type: string}
        required: [sagaId, orderId, reason, detail]
        description: Reject a pending order; answered by OrderRejected.
    CompleteReturn.v1:
      name: CompleteReturn.v1
      headers: {$ref: '#/components/schemas/Envelope'}
      payload:
        type: object
        properties:
          sagaId: {type: string, format: uuid}
          orderId: {type: string, format: uuid}
        required: [sagaId, orderId]
        description: The return of an order is done; answered by OrderReturned.
    RejectReturn.v1:
      name: RejectReturn.v1
      headers: {$ref: '#/components/schemas/Envelope'}
      payload:
        type: object
        properties:
          sagaId: {type: string, format: uuid}
          orderId: {type: string, format: uuid}
          reason: {type: string}
          detail: {type: string}
        required: [sagaId, orderId, reason, detail]
        description: The return of an order is refused; answered by ReturnRejected.
    ReserveStock.v1:
      name: ReserveStock.v1
      headers: {$ref: '#/components/schemas/Envelope'}
      payload:
        type: object
        properties:
          sagaId: {type: string, format: uuid}
          orderId: {type: string, format: uuid}
          lines:
            type: array
            items:
              type: object
              properties:
                sku: {type: string}
                quantity: {type: integer, format: int32}
              required: [sku, quantity]
        required: [sagaId, orderId, lines]
        description: 'Set stock aside for an order: all lines or none. Answered by StockReserved or StockRejected.'
    ReleaseStock.v1:
      name: ReleaseStock.v1
      headers: {$ref: '#/components/schemas/Envelope'}
      payload:
        type: object
        properties:
          sagaId: {type: string, format: uuid}
          orderId: {type: string, format: uuid}
        required: [sagaId, orderId]
        description: Compensation of ReserveStock; also blocks a reservation that has not arrived yet. Answered by StockReleased.
    ReturnStock.v1:
      name: ReturnStock.v1
      headers: {$ref: '#/components/schemas/Envelope'}
      payload:
        type: object
        properties:
          sagaId: {type: string, format: uuid}
          orderId: {type: string, format: uuid}
        required: [sagaId, orderId]
        description: Put the pieces of a shipped order back on the shelf; answered by StockReturned.
    AuthorizePayment.v1:
      name: AuthorizePayment.v1
      headers: {$ref: '#/components/schemas/Envelope'}
      payload:
        type: object
        properties:
          sagaId: {type: string, format: uuid}
          orderId: {type: string, format: uuid}
          userId: {type: string}
          amountCents: {type: integer, format: int64}
        required: [sagaId, orderId, userId, amountCents]
        description: Hold an amount of the customer's credit. Answered by PaymentAuthorized or PaymentDeclined.
    CapturePayment.v1:
      name: CapturePayment.v1
      headers: {$ref: '#/components/schemas/Envelope'}
      payload:
        type: object
        properties:
          sagaId: {type: string, format: uuid}
          orderId: {type: string, format: uuid}
        required: [sagaId, orderId]
        description: 'Take the held amount: the pivot of the order saga. Answered by PaymentCaptured or PaymentDeclined.'
    VoidPayment.v1:
      name: VoidPayment.v1
      headers: {$ref: '#/components/schemas/Envelope'}
      payload:
        type: object
        properties:
          sagaId: {type: string, format: uuid}
          orderId: {type: string, format: uuid}
        required: [sagaId, orderId]
        description: Compensation of AuthorizePayment; also blocks an authorisation that has not arrived yet. Answered by
          PaymentVoided.
    RefundPayment.v1:
      name: RefundPayment.v1
      headers: {$ref: '#/components/schemas/Envelope'}
      payload:
        type: object
        properties:
          sagaId: {type: string, format: uuid}
          orderId: {type: string, format: uuid}
        required: [sagaId, orderId]
        description: 'Pay back what was captured: the pivot of the return saga. Answered by PaymentRefunded or RefundDeclined.'
    StockReserved.v1:
      name: StockReserved.v1
      headers: {$ref: '#/components/schemas/Envelope'}
      payload:
        type: object
        properties:
          sagaId: {type: string, format: uuid}
          orderId: {type: string, format: uuid}
        required: [sagaId, orderId]
        description: All lines are set aside.
    StockRejected.v1:
      name: StockRejected.v1
      headers: {$ref: '#/components/schemas/Envelope'}
      payload:
        type: object
        properties:
          sagaId: {type: string, format: uuid}
          orderId: {type: string, format: uuid}
          sku: {type: string}
          requested: {type: integer, format: int32}
          available: {type: integer, format: int32}
        required: [sagaId, orderId, sku, requested, available]
        description: Nothing was set aside, because this item ran short or is unknown.
    StockReleased.v1:
      name: StockReleased.v1
      headers: {$ref: '#/components/schemas/Envelope'}
      payload:
        type: object
        properties:
          sagaId: {type: string, format: uuid}
          orderId: {type: string, format: uuid}
        required: [sagaId, orderId]
        description: Nothing is set aside for the order any more.
    StockReturned.v1:
      name: StockReturned.v1
      headers: {$ref: '#/components/schemas/Envelope'}
      payload:
        type: object
        properties:
          sagaId: {type: string, format: uuid}
          orderId: {type: string, format: uuid}
        required: [sagaId, orderId]
        description: The pieces of the order can be sold again.
    PaymentAuthorized.v1:
      name: PaymentAuthorized.v1
      headers: {$ref: '#/components/schemas/Envelope'}
      payload:
        type: object
        properties:
          sagaId: {type: string, format: uuid}
          orderId: {type: string, format: uuid}
          amountCents: {type: integer, format: int64}
        required: [sagaId, orderId, amountCents]
        description: The amount is held.
    PaymentDeclined.v1:
      name: PaymentDeclined.v1
      headers: {$ref: '#/components/schemas/Envelope'}
      payload:
        type: object
        properties:
          sagaId: {type: string, format: uuid}
          orderId: {type: string, format: uuid}
          reason: {type: string}
          detail: {type: string}
        required: [sagaId, orderId, reason, detail]
        description: Nothing is held or taken. `reason` is `CREDIT_EXCEEDED` or another upper-case code.
    PaymentCaptured.v1:
      name: PaymentCaptured.v1
      headers: {$ref: '#/components/schemas/Envelope'}
      payload:
        type: object
        properties:
          sagaId: {type: string, format: uuid}
          orderId: {type: string, format: uuid}
          amountCents: {type: integer, format: int64}
        required: [sagaId, orderId, amountCents]
        description: The amount is paid.
    PaymentVoided.v1:
      name: PaymentVoided.v1
      headers: {$ref: '#/components/schemas/Envelope'}
      payload:
        type: object
        properties:
          sagaId: {type: string, format: uuid}
          orderId: {type: string, format: uuid}
        required: [sagaId, orderId]
        description: Nothing is held for the order any more.
    PaymentRefunded.v1:
      name: PaymentRefunded.v1
      headers: {$ref: '#/components/schemas/Envelope'}
      payload:
        type: object
        properties:
          sagaId: {type: string, format: uuid}
          orderId: {type: string, format: uuid}
          amountCents: {type: integer, format: int64}
        required: [sagaId, orderId, amountCents]
        description: The amount is paid back.
    RefundDeclined.v1:
      name: RefundDeclined.v1
      headers: {$ref: '#/components/schemas/Envelope'}
      payload:
        type: object
        properties:
          sagaId: {type: string, format: uuid}
          orderId: {type: string, format: uuid}
          reason: {type: string}
          detail: {type: string}
        required: [sagaId, orderId, reason, detail]
        description: Nothing was paid back. reason is NOT_CAPTURED or another upper-case code.
    StockChanged.v1:
      name: StockChanged.v1
      headers: {$ref: '#/components/schemas/Envelope'}
      payload:
        type: object
        properties:
          sku: {type: string}
          onHand: {type: integer, format: int32}
          reserved: {type: integer, format: int32}
        required: [sku, onHand, reserved]
        description: 'The stock of an item changed; announced on INVENTORY_EVENTS. Free to sell: `onHand - reserved`.'
    CreditChanged.v1:
      name: CreditChanged.v1
      headers: {$ref: '#/components/schemas/Envelope'}
      payload:
        type: object
        properties:
          userId: {type: string}
          limitCents: {type: integer, format: int64}
          authorizedCents: {type: integer, format: int64}
          capturedCents: {type: integer, format: int64}
        required: [userId, limitCents, authorizedCents, capturedCents]
        description: 'A customer''s credit changed; announced on PAYMENT_EVENTS. Free to spend: `limitCents - authorizedCents
          - capturedCents`.'
    DeliveryFailed.v1:
      name: DeliveryFailed.v1
      headers: {$ref: '#/components/schemas/Envelope'}
      payload:
        type: object
        properties:
          deliveryId: {type: string, format: uuid}
          orderId: {type: string, format: uuid}
          userId: {type: string}
          channel: {type: string}
          attempt: {type: integer, format: int32, description: 'how often it was tried, at least 1'}
          cause: {type: string, description: 'why the last attempt failed, for people'}
          notBefore: {type: string, format: date-time, description: earliest time of the next attempt}
        required: [deliveryId, orderId, userId, channel, attempt, cause, notBefore]
        description: A delivery failed and is to be tried again, on NOTIFICATIONS_DLQ.
    DeliveryParked.v1:
      name: DeliveryParked.v1
      headers: {$ref: '#/components/schemas/Envelope'}
      payload:
        type: object
        properties:
          deliveryId: {type: string, format: uuid}
          orderId: {type: string, format: uuid}
          userId: {type: string}
          channel: {type: string}
          history:
            type: array
            items: {type: string}
            description: each attempt's cause, oldest first
          parkedAt: {type: string, format: date-time}
        required: [deliveryId, orderId, userId, channel, history, parkedAt]
        description: A delivery was given up, on NOTIFICATIONS_PARKED.
  schemas:
    Envelope:
      type: object
      required: [ce_specversion, ce_id, ce_type, ce_source, ce_subject, ce_time, content-type]
      properties:
        ce_specversion: {const: '1.0'}
        ce_id: {type: string, description: UUID; consumers store it and handle the message once}
        ce_type: {type: string, description: 'name and major version of the message, OrderPlaced.v1'}
        ce_source: {type: string, description: 'the sending service, /order-service'}
        ce_subject: {type: string, description: 'the object of the message, such as an order id'}
        ce_time: {type: string, format: date-time}
        ce_correlationid: {type: string, description: the order that started this chain of messages}
        ce_causationid: {type: string, description: ce_id of the message that caused this one}
        traceparent: {type: string, description: W3C trace context}
        tracestate: {type: string}
        content-type: {const: application/json}
