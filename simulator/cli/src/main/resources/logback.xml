<!-- Standard output belongs to the answers; what goes wrong inside is said on standard error. -->
<configuration>
  <statusListener class="ch.qos.logback.core.status.NopStatusListener"/>
  <appender name="STDERR" class="ch.qos.logback.core.ConsoleAppender">
    <target>System.err</target>
    <encoder>
      <pattern>%-5level %logger{0}: %msg%n%nopex</pattern>
    </encoder>
  </appender>
  <root level="${SKEW_LOG_LEVEL:-ERROR}">
    <appender-ref ref="STDERR"/>
  </root>
</configuration>
