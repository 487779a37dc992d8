<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
    <modelVersion>4.0.0</modelVersion>

    <parent>
        <groupId>io.github.reactiveraft</groupId>
        <artifactId>raft-parent</artifactId>
        <version>0.7.0-SNAPSHOT</version>
    </parent>

    <artifactId>raft-verification</artifactId>
    <packaging>pom</packaging>

    <name>Reactive Raft: verification</name>
    <description>What tests and measures the project itself. None of it is published.</description>

    <modules>
        <module>processes</module>
        <module>simulator</module>
        <module>benchmarks/probe</module>
        <module>benchmarks</module>
    </modules>

    <properties>
        <release.phase>none</release.phase>
    </properties>

    <profiles>
        <!-- These modules have or run tests, and need test classes of others. A quick build compiles neither. -->
        <profile>
            <id>tests</id>
            <activation>
                <property>
                    <name>!quick</name>
                </property>
            </activation>
            <modules>
                <module>system-tests</module>
                <module>release-checks</module>
                <module>reach</module>
            </modules>
        </profile>
    </profiles>
</project>
