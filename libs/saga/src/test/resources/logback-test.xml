<configuration>
  <include resource="org/springframework/boot/logging/logback/base.xml"/>
  <root level="ERROR"/>
  <logger name="io.highwater.saga.internal.data" level="WARN"/>
  <logger name="io.highwater.saga.Sagas" level="WARN"/>
</configuration>
