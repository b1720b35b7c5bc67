# The messages between the services. AsyncApiTest compares this file with the contracts, EventsIT with a running platform.
asyncapi: 3.0.0
info:
  title: Highwater
  version: 1.0.0
  description: >-
    Events, commands and replies of the platform, as CloudEvents 1.0 in binary mode: the value is the payload as JSON,
    everything else is in headers. Delivered at least once, in commit order for each key. A message that is sent again
    has the same ce_id.
defaultContentType: application/json
servers:
  local:
    host: localhost:9092
    protocol: kafka
    description: The bundled broker, or any Kafka cluster
channels:
  orders_events:
    address: orders_events
    description: Changes of orders. The events of one user, and so of one order, stay in order.
    x-key: userId
    messages:
      OrderPlaced.v1:
        $ref: '#/components/messages/OrderPlaced.v1'
      OrderConfirmed.v1:
        $ref: '#/components/messages/OrderConfirmed.v1'
      OrderShipped.v1:
        $ref: '#/components/messages/OrderShipped.v1'
      OrderRejected.v1:
        $ref: '#/components/messages/OrderRejected.v1'
      CancellationRequested.v1:
        $ref: '#/components/messages/CancellationRequested.v1'
      ReturnRequested.v1:
        $ref: '#/components/messages/ReturnRequested.v1'
      OrderReturned.v1:
        $ref: '#/components/messages/OrderReturned.v1'
      ReturnRejected.v1:
        $ref: '#/components/messages/ReturnRejected.v1'
  order_commands:
    address: order_commands
    description: Commands of the sagas to the order service; replies are on orders_events.
    x-key: sagaId
    messages:
      ConfirmOrder.v1:
        $ref: '#/components/messages/ConfirmOrder.v1'
      ShipOrder.v1:
        $ref: '#/components/messages/ShipOrder.v1'
      RejectOrder.v1:
        $ref: '#/components/messages/RejectOrder.v1'
      CompleteReturn.v1:
        $ref: '#/components/messages/CompleteReturn.v1'
      RejectReturn.v1:
        $ref: '#/components/messages/RejectReturn.v1'
  inventory_commands:
    address: inventory_commands
    description: Commands of the sagas to the inventory service; replies are on saga_replies.
    x-key: sagaId
    messages:
      ReserveStock.v1:
        $ref: '#/components/messages/ReserveStock.v1'
      ReleaseStock.v1:
        $ref: '#/components/messages/ReleaseStock.v1'
      ReturnStock.v1:
        $ref: '#/components/messages/ReturnStock.v1'
  payment_commands:
    address: payment_commands
    description: Commands of the sagas to the payment service; replies are on saga_replies.
    x-key: sagaId
    messages:
      AuthorizePayment.v1:
        $ref: '#/components/messages/AuthorizePayment.v1'
      CapturePayment.v1:
        $ref: '#/components/messages/CapturePayment.v1'
      VoidPayment.v1:
        $ref: '#/components/messages/VoidPayment.v1'
      RefundPayment.v1:
        $ref: '#/components/messages/RefundPayment.v1'
  saga_replies:
    address: saga_replies
    description: Replies of the participants; the header ce_causationid contains the id of the command.
    x-key: sagaId
    messages:
      StockReserved.v1:
        $ref: '#/components/messages/StockReserved.v1'
      StockRejected.v1:
        $ref: '#/components/messages/StockRejected.v1'
      StockReleased.v1:
        $ref: '#/components/messages/StockReleased.v1'
      StockReturned.v1:
        $ref: '#/components/messages/StockReturned.v1'
      PaymentAuthorized.v1:
        $ref: '#/components/messages/PaymentAuthorized.v1'
      PaymentDeclined.v1:
        $ref: '#/components/messages/PaymentDeclined.v1'
      PaymentCaptured.v1:
        $ref: '#/components/messages/PaymentCaptured.v1'
      PaymentVoided.v1:
        $ref: '#/components/messages/PaymentVoided.v1'
      PaymentRefunded.v1:
        $ref: '#/components/messages/PaymentRefunded.v1'
      RefundDeclined.v1:
        $ref: '#/components/messages/RefundDeclined.v1'
  inventory_events:
    address: inventory_events
    description: Changes of the stock of an item.
    x-key: sku
    messages:
      StockChanged.v1:
        $ref: '#/components/messages/StockChanged.v1'
  payment_events:
    address: payment_events
    description: Changes of the credit of a customer.
    x-key: userId
    messages:
      CreditChanged.v1:
        $ref: '#/components/messages/CreditChanged.v1'
  notifications_dlq:
    address: notifications_dlq
    description: Failed deliveries that will be retried later.
    x-key: userId
    messages:
      DeliveryFailed.v1:
        $ref: '#/components/messages/DeliveryFailed.v1'
  notifications_parked:
    address: notifications_parked
    description: Deliveries that are not retried any more, with their history.
    x-key: userId
    messages:
      DeliveryParked.v1:
        $ref: '#/components/messages/DeliveryParked.v1'
  review_requests:
    address: review_requests
    description: Scheduled requests for a review. The topic exists only with highwater.reviews.enabled=true.
    x-key: userId
    messages:
      ReviewRequested.v1:
        $ref: '#/components/messages/ReviewRequested.v1'
operations:
  order-service-sends-orders_events:
    action: send
    channel:
      $ref: '#/channels/orders_events'
  saga-orchestrator-receives-orders_events:
    action: receive
    channel:
      $ref: '#/channels/orders_events'
  notification-service-receives-orders_events:
    action: receive
    channel:
      $ref: '#/channels/orders_events'
  order-insights-receives-orders_events:
    action: receive
    channel:
      $ref: '#/channels/orders_events'
  connect-worker-receives-orders_events:
    action: receive
    channel:
      $ref: '#/channels/orders_events'
  inventory-service-receives-orders_events:
    action: receive
    channel:
      $ref: '#/channels/orders_events'
  saga-orchestrator-sends-order_commands:
    action: send
    channel:
      $ref: '#/channels/order_commands'
  order-service-receives-order_commands:
    action: receive
    channel:
      $ref: '#/channels/order_commands'
  saga-orchestrator-sends-inventory_commands:
    action: send
    channel:
      $ref: '#/channels/inventory_commands'
  inventory-service-receives-inventory_commands:
    action: receive
    channel:
      $ref: '#/channels/inventory_commands'
  saga-orchestrator-sends-payment_commands:
    action: send
    channel:
      $ref: '#/channels/payment_commands'
  payment-service-receives-payment_commands:
    action: receive
    channel:
      $ref: '#/channels/payment_commands'
  inventory-service-sends-saga_replies:
    action: send
    channel:
      $ref: '#/channels/saga_replies'
  payment-service-sends-saga_replies:
    action: send
    channel:
      $ref: '#/channels/saga_replies'
  saga-orchestrator-receives-saga_replies:
    action: receive
    channel:
      $ref: '#/channels/saga_replies'
  inventory-service-sends-inventory_events:
    action: send
    channel:
      $ref: '#/channels/inventory_events'
  payment-service-sends-payment_events:
    action: send
    channel:
      $ref: '#/channels/payment_events'
  notification-dead-letter-worker-sends-notifications_dlq:
    action: send
    channel:
      $ref: '#/channels/notifications_dlq'
  notification-service-sends-notifications_dlq:
    action: send
    channel:
      $ref: '#/channels/notifications_dlq'
  notification-dead-letter-worker-receives-notifications_dlq:
    action: receive
    channel:
      $ref: '#/channels/notifications_dlq'
  notification-dead-letter-worker-sends-notifications_parked:
    action: send
    channel:
      $ref: '#/channels/notifications_parked'
  notification-service-sends-notifications_parked:
    action: send
    channel:
      $ref: '#/channels/notifications_parked'
  order-service-sends-review_requests:
    action: send
    channel:
      $ref: '#/channels/review_requests'
  notification-service-receives-review_requests:
    action: receive
    channel:
      $ref: '#/channels/review_requests'
components:
  messages:
    OrderPlaced.v1:
      name: OrderPlaced.v1
      headers:
        $ref: '#/components/schemas/Envelope'
      payload:
        schemaFormat: application/schema+json;version=draft-2020-12
        schema:
          $ref: ../libs/event-contracts/src/main/resources/schemas/OrderPlaced.v1.json
    OrderConfirmed.v1:
      name: OrderConfirmed.v1
      headers:
        $ref: '#/components/schemas/Envelope'
      payload:
        schemaFormat: application/schema+json;version=draft-2020-12
        schema:
          $ref: ../libs/event-contracts/src/main/resources/schemas/OrderConfirmed.v1.json
    OrderShipped.v1:
      name: OrderShipped.v1
      headers:
        $ref: '#/components/schemas/Envelope'
      payload:
        schemaFormat: application/schema+json;version=draft-2020-12
        schema:
          $ref: ../libs/event-contracts/src/main/resources/schemas/OrderShipped.v1.json
    OrderRejected.v1:
      name: OrderRejected.v1
      headers:
        $ref: '#/components/schemas/Envelope'
      payload:
        schemaFormat: application/schema+json;version=draft-2020-12
        schema:
          $ref: ../libs/event-contracts/src/main/resources/schemas/OrderRejected.v1.json
    CancellationRequested.v1:
      name: CancellationRequested.v1
      headers:
        $ref: '#/components/schemas/Envelope'
      payload:
        schemaFormat: application/schema+json;version=draft-2020-12
        schema:
          $ref: ../libs/event-contracts/src/main/resources/schemas/CancellationRequested.v1.json
    ReturnRequested.v1:
      name: ReturnRequested.v1
      headers:
        $ref: '#/components/schemas/Envelope'
      payload:
        schemaFormat: application/schema+json;version=draft-2020-12
        schema:
          $ref: ../libs/event-contracts/src/main/resources/schemas/ReturnRequested.v1.json
    OrderReturned.v1:
      name: OrderReturned.v1
      headers:
        $ref: '#/components/schemas/Envelope'
      payload:
        schemaFormat: application/schema+json;version=draft-2020-12
        schema:
          $ref: ../libs/event-contracts/src/main/resources/schemas/OrderReturned.v1.json
    ReturnRejected.v1:
      name: ReturnRejected.v1
      headers:
        $ref: '#/components/schemas/Envelope'
      payload:
        schemaFormat: application/schema+json;version=draft-2020-12
        schema:
          $ref: ../libs/event-contracts/src/main/resources/schemas/ReturnRejected.v1.json
    ReviewRequested.v1:
      name: ReviewRequested.v1
      headers:
        $ref: '#/components/schemas/Envelope'
      payload:
        schemaFormat: application/schema+json;version=draft-2020-12
        schema:
          $ref: ../libs/event-contracts/src/main/resources/schemas/ReviewRequested.v1.json
    ConfirmOrder.v1:
      name: ConfirmOrder.v1
      headers:
        $ref: '#/components/schemas/Envelope'
      payload:
        schemaFormat: application/schema+json;version=draft-2020-12
        schema:
          $ref: ../libs/event-contracts/src/main/resources/schemas/ConfirmOrder.v1.json
    ShipOrder.v1:
      name: ShipOrder.v1
      headers:
        $ref: '#/components/schemas/Envelope'
      payload:
        schemaFormat: application/schema+json;version=draft-2020-12
        schema:
          $ref: ../libs/event-contracts/src/main/resources/schemas/ShipOrder.v1.json
    RejectOrder.v1:
      name: RejectOrder.v1
      headers:
        $ref: '#/components/schemas/Envelope'
      payload:
        schemaFormat: application/schema+json;version=draft-2020-12
        schema:
          $ref: ../libs/event-contracts/src/main/resources/schemas/RejectOrder.v1.json
    CompleteReturn.v1:
      name: CompleteReturn.v1
      headers:
        $ref: '#/components/schemas/Envelope'
      payload:
        schemaFormat: application/schema+json;version=draft-2020-12
        schema:
          $ref: ../libs/event-contracts/src/main/resources/schemas/CompleteReturn.v1.json
    RejectReturn.v1:
      name: RejectReturn.v1
      headers:
        $ref: '#/components/schemas/Envelope'
      payload:
        schemaFormat: application/schema+json;version=draft-2020-12
        schema:
          $ref: ../libs/event-contracts/src/main/resources/schemas/RejectReturn.v1.json
    ReserveStock.v1:
      name: ReserveStock.v1
      headers:
        $ref: '#/components/schemas/Envelope'
      payload:
        schemaFormat: application/schema+json;version=draft-2020-12
        schema:
          $ref: ../libs/event-contracts/src/main/resources/schemas/ReserveStock.v1.json
    ReleaseStock.v1:
      name: ReleaseStock.v1
      headers:
        $ref: '#/components/schemas/Envelope'
      payload:
        schemaFormat: application/schema+json;version=draft-2020-12
        schema:
          $ref: ../libs/event-contracts/src/main/resources/schemas/ReleaseStock.v1.json
    ReturnStock.v1:
      name: ReturnStock.v1
      headers:
        $ref: '#/components/schemas/Envelope'
      payload:
        schemaFormat: application/schema+json;version=draft-2020-12
        schema:
          $ref: ../libs/event-contracts/src/main/resources/schemas/ReturnStock.v1.json
    AuthorizePayment.v1:
      name: AuthorizePayment.v1
      headers:
        $ref: '#/components/schemas/Envelope'
      payload:
        schemaFormat: application/schema+json;version=draft-2020-12
        schema:
          $ref: ../libs/event-contracts/src/main/resources/schemas/AuthorizePayment.v1.json
    CapturePayment.v1:
      name: CapturePayment.v1
      headers:
        $ref: '#/components/schemas/Envelope'
      payload:
        schemaFormat: application/schema+json;version=draft-2020-12
        schema:
          $ref: ../libs/event-contracts/src/main/resources/schemas/CapturePayment.v1.json
    VoidPayment.v1:
      name: VoidPayment.v1
      headers:
        $ref: '#/components/schemas/Envelope'
      payload:
        schemaFormat: application/schema+json;version=draft-2020-12
        schema:
          $ref: ../libs/event-contracts/src/main/resources/schemas/VoidPayment.v1.json
    RefundPayment.v1:
      name: RefundPayment.v1
      headers:
        $ref: '#/components/schemas/Envelope'
      payload:
        schemaFormat: application/schema+json;version=draft-2020-12
        schema:
          $ref: ../libs/event-contracts/src/main/resources/schemas/RefundPayment.v1.json
    StockReserved.v1:
      name: StockReserved.v1
      headers:
        $ref: '#/components/schemas/Envelope'
      payload:
        schemaFormat: application/schema+json;version=draft-2020-12
        schema:
          $ref: ../libs/event-contracts/src/main/resources/schemas/StockReserved.v1.json
    StockRejected.v1:
      name: StockRejected.v1
      headers:
        $ref: '#/components/schemas/Envelope'
      payload:
        schemaFormat: application/schema+json;version=draft-2020-12
        schema:
          $ref: ../libs/event-contracts/src/main/resources/schemas/StockRejected.v1.json
    StockReleased.v1:
      name: StockReleased.v1
      headers:
        $ref: '#/components/schemas/Envelope'
      payload:
        schemaFormat: application/schema+json;version=draft-2020-12
        schema:
          $ref: ../libs/event-contracts/src/main/resources/schemas/StockReleased.v1.json
    StockReturned.v1:
      name: StockReturned.v1
      headers:
        $ref: '#/components/schemas/Envelope'
      payload:
        schemaFormat: application/schema+json;version=draft-2020-12
        schema:
          $ref: ../libs/event-contracts/src/main/resources/schemas/StockReturned.v1.json
    PaymentAuthorized.v1:
      name: PaymentAuthorized.v1
      headers:
        $ref: '#/components/schemas/Envelope'
      payload:
        schemaFormat: application/schema+json;version=draft-2020-12
        schema:
          $ref: ../libs/event-contracts/src/main/resources/schemas/PaymentAuthorized.v1.json
    PaymentDeclined.v1:
      name: PaymentDeclined.v1
      headers:
        $ref: '#/components/schemas/Envelope'
      payload:
        schemaFormat: application/schema+json;version=draft-2020-12
        schema:
          $ref: ../libs/event-contracts/src/main/resources/schemas/PaymentDeclined.v1.json
    PaymentCaptured.v1:
      name: PaymentCaptured.v1
      headers:
        $ref: '#/components/schemas/Envelope'
      payload:
        schemaFormat: application/schema+json;version=draft-2020-12
        schema:
          $ref: ../libs/event-contracts/src/main/resources/schemas/PaymentCaptured.v1.json
    PaymentVoided.v1:
      name: PaymentVoided.v1
      headers:
        $ref: '#/components/schemas/Envelope'
      payload:
        schemaFormat: application/schema+json;version=draft-2020-12
        schema:
          $ref: ../libs/event-contracts/src/main/resources/schemas/PaymentVoided.v1.json
    PaymentRefunded.v1:
      name: PaymentRefunded.v1
      headers:
        $ref: '#/components/schemas/Envelope'
      payload:
        schemaFormat: application/schema+json;version=draft-2020-12
        schema:
          $ref: ../libs/event-contracts/src/main/resources/schemas/PaymentRefunded.v1.json
    RefundDeclined.v1:
      name: RefundDeclined.v1
      headers:
        $ref: '#/components/schemas/Envelope'
      payload:
        schemaFormat: application/schema+json;version=draft-2020-12
        schema:
          $ref: ../libs/event-contracts/src/main/resources/schemas/RefundDeclined.v1.json
    StockChanged.v1:
      name: StockChanged.v1
      headers:
        $ref: '#/components/schemas/Envelope'
      payload:
        schemaFormat: application/schema+json;version=draft-2020-12
        schema:
          $ref: ../libs/event-contracts/src/main/resources/schemas/StockChanged.v1.json
    CreditChanged.v1:
      name: CreditChanged.v1
      headers:
        $ref: '#/components/schemas/Envelope'
      payload:
        schemaFormat: application/schema+json;version=draft-2020-12
        schema:
          $ref: ../libs/event-contracts/src/main/resources/schemas/CreditChanged.v1.json
    DeliveryFailed.v1:
      name: DeliveryFailed.v1
      headers:
        $ref: '#/components/schemas/Envelope'
      payload:
        schemaFormat: application/schema+json;version=draft-2020-12
        schema:
          $ref: ../libs/event-contracts/src/main/resources/schemas/DeliveryFailed.v1.json
    DeliveryParked.v1:
      name: DeliveryParked.v1
      headers:
        $ref: '#/components/schemas/Envelope'
      payload:
        schemaFormat: application/schema+json;version=draft-2020-12
        schema:
          $ref: ../libs/event-contracts/src/main/resources/schemas/DeliveryParked.v1.json
  schemas:
    Envelope:
      type: object
      required: [ce_specversion, ce_id, ce_type, ce_source, ce_subject, ce_time, content-type]
      properties:
        ce_specversion:
          const: '1.0'
        ce_id:
          type: string
          description: UUID; consumers store it and handle the message once
        ce_type:
          type: string
          description: name and major version of the message, OrderPlaced.v1
        ce_source:
          type: string
          description: the sending service, /order-service
        ce_subject:
          type: string
          description: the object of the message, such as an order id
        ce_time:
          type: string
          format: date-time
        ce_correlationid:
          type: string
          description: the order that started this chain of messages
        ce_causationid:
          type: string
          description: ce_id of the message that caused this one
        traceparent:
          type: string
          description: W3C trace context
        tracestate:
          type: string
        content-type:
          const: application/json
