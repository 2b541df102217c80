<!-- What a server says: one JSON object a line, with request and sandbox where there is one. -->
<configuration>
  <statusListener class="ch.qos.logback.core.status.NopStatusListener"/>
  <appender name="STDERR" class="ch.qos.logback.core.ConsoleAppender">
    <target>System.err</target>
    <encoder class="ch.qos.logback.classic.encoder.JsonEncoder">
      <withSequenceNumber>false</withSequenceNumber>
      <withNanoseconds>false</withNanoseconds>
      <withThreadName>false</withThreadName>
      <withContext>false</withContext>
      <withMessage>false</withMessage>
      <withFormattedMessage>true</withFormattedMessage>
    </encoder>
  </appender>
  <logger name="dev.skew" level="${SKEW_LOG_LEVEL:-INFO}"/>
  <!-- Who comes and goes. -->
  <logger name="org.apache.pekko.cluster.Cluster" level="INFO"/>
  <!-- A port that is taken is said in words. -->
  <logger name="org.apache.pekko.io.TcpListener" level="OFF"/>
  <root level="WARN">
    <appender-ref ref="STDERR"/>
  </root>
</configuration>
