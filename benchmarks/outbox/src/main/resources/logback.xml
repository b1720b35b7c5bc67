<configuration>
  <!-- Standard output is reserved for the figures and the application's replies. -->
  <appender name="errors" class="ch.qos.logback.core.ConsoleAppender">
    <target>System.err</target>
    <encoder>
      <pattern>%date %level %logger %message%n</pattern>
    </encoder>
  </appender>
  <logger name="org.apache.kafka" level="error"/>
  <root level="warn">
    <appender-ref ref="errors"/>
  </root>
</configuration>
