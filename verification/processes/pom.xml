<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
    <modelVersion>4.0.0</modelVersion>

    <parent>
        <groupId>io.github.reactiveraft</groupId>
        <artifactId>raft-verification</artifactId>
        <version>0.7.0-SNAPSHOT</version>
    </parent>

    <artifactId>raft-processes</artifactId>

    <name>Reactive Raft: processes</name>
    <description>Starts, stops and watches other processes, for tests and benchmarks.</description>

    <properties>
        <module.name>io.github.reactiveraft.processes</module.name>
    </properties>

    <dependencies>
        <dependency>
            <groupId>org.jspecify</groupId>
            <artifactId>jspecify</artifactId>
        </dependency>
    </dependencies>

    <build>
        <plugins>
            <!-- Running processes means waiting, and reading the clock. -->
            <plugin>
                <groupId>de.thetaphi</groupId>
                <artifactId>forbiddenapis</artifactId>
                <executions>
                    <execution>
                        <id>main</id>
                        <phase>none</phase>
                    </execution>
                </executions>
            </plugin>
        </plugins>
    </build>
</project>
