<?xml version="1.0" encoding="UTF-8"?>
<!-- Logs to standard output, so that standard error has only the line that says why the program cannot start. -->
<configuration>
    <statusListener class="ch.qos.logback.core.status.NopStatusListener"/>
    <appender name="console" class="ch.qos.logback.core.ConsoleAppender">
        <encoder>
            <!-- Whatever a message or an exception holds, only a record of the log begins in the first column. -->
            <pattern>%d{HH:mm:ss.SSS} %-5level %logger{0}: %replace(%msg){'[\p{Cc}\p{Cf}\p{Zl}\p{Zp}]', '?'}%n%replace(%replace(%ex{short}){'[\p{Cc}\p{Cf}\p{Zl}\p{Zp}&amp;&amp;[^\n\t]]', '?'}){'(?m)^(?=.)', '    '}%nopex</pattern>
        </encoder>
    </appender>
    <logger name="io.github.reactiveraft" level="INFO"/>
    <!-- Their warnings are only about single clients, which disconnected or sent malformed requests. -->
    <logger name="reactor.netty.channel" level="ERROR"/>
    <logger name="reactor.netty.http.server" level="ERROR"/>
    <root level="WARN">
        <appender-ref ref="console"/>
    </root>
</configuration>
