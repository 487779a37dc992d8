<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
    <modelVersion>4.0.0</modelVersion>
    <parent>
        <groupId>io.github.reactiveraft</groupId>
        <artifactId>raft-parent</artifactId>
        <version>0.7.0-SNAPSHOT</version>
    </parent>

    <artifactId>raft-micrometer</artifactId>

    <name>Reactive Raft: Micrometer</name>
    <description>The meters of a node, for Micrometer.</description>

    <properties>
        <!-- The API has types of optional libraries. To require them transitively would force them on every user. -->
        <lint.module>,-exports</lint.module>
    </properties>

    <dependencies>
        <dependency>
            <groupId>io.github.reactiveraft</groupId>
            <artifactId>raft-api</artifactId>
        </dependency>
        <!-- For ServiceMetrics only. -->
        <dependency>
            <groupId>io.github.reactiveraft</groupId>
            <artifactId>raft-tables</artifactId>
            <optional>true</optional>
        </dependency>
        <!-- For TlsMetrics only. -->
        <dependency>
            <groupId>io.github.reactiveraft</groupId>
            <artifactId>raft-transport-rsocket</artifactId>
            <optional>true</optional>
        </dependency>
        <dependency>
            <groupId>io.micrometer</groupId>
            <artifactId>micrometer-core</artifactId>
        </dependency>
        <dependency>
            <groupId>ch.qos.logback</groupId>
            <artifactId>logback-classic</artifactId>
            <scope>test</scope>
        </dependency>
    </dependencies>

    <profiles>
        <!-- The build of the demo lacks these modules, and Maven would warn of that. -->
        <profile>
            <id>whole</id>
            <activation>
                <property>
                    <name>quick</name>
                    <value>!demo</value>
                </property>
            </activation>
            <dependencies>
                <dependency>
                    <groupId>io.github.reactiveraft</groupId>
                    <artifactId>raft-test</artifactId>
                    <scope>test</scope>
                </dependency>
            </dependencies>
        </profile>
    </profiles>
</project>
