server.address: 127.0.0.1
logging.level.root: warn
eventuate.cdc:
  reader.wal:
    type: postgres-wal
    datasourceurl: ${database.url}
    datasourceusername: postgres
    datasourcepassword: unused
    datasourcedriverclassname: org.postgresql.Driver
    leadershiplockpath: /cdc/leader
    offsetstoragetopicname: offset.storage.topic
    outboxid: 1
    # The reader's sleep when the log has nothing new. Each of a saga's ten hops would wait for the default of 500 ms.
    postgreswalintervalinmilliseconds: 10
  pipeline.tram:
    type: eventuate-tram
    reader: wal
