<?xml version="1.0" encoding="UTF-8"?>
<!-- All tests of all modules: warnings and above, so that a green run says little and a LEAK report stands out. -->
<configuration>
    <statusListener class="ch.qos.logback.core.status.NopStatusListener"/>
    <appender name="console" class="ch.qos.logback.core.ConsoleAppender">
        <encoder>
            <pattern>%d{HH:mm:ss.SSS} %-5level [%thread] %logger{24} - %msg%n</pattern>
        </encoder>
    </appender>
    <!-- Tests make handlers throw on purpose. -->
    <logger name="io.github.reactiveraft.tables.internal.machine.FailureLog" level="OFF"/>
    <root level="${TEST_LOG_LEVEL:-WARN}">
        <appender-ref ref="console"/>
    </root>
</configuration>
