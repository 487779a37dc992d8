<?xml version="1.0" encoding="UTF-8"?>
<!-- Logs to standard error, because standard output is for results and for the answers of measured processes. -->
<configuration>
    <statusListener class="ch.qos.logback.core.status.NopStatusListener"/>
    <appender name="console" class="ch.qos.logback.core.ConsoleAppender">
        <target>System.err</target>
        <encoder>
            <pattern>%d{HH:mm:ss.SSS} %-5level %logger{0}: %msg%n%ex{short}</pattern>
        </encoder>
    </appender>
    <logger name="io.github.reactiveraft" level="INFO"/>
    <root level="WARN">
        <appender-ref ref="console"/>
    </root>
</configuration>
