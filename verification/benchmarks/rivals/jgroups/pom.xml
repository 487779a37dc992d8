<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
    <modelVersion>4.0.0</modelVersion>
    <parent>
        <groupId>io.github.reactiveraft</groupId>
        <artifactId>raft-benchmarks-rivals</artifactId>
        <version>0.7.0-SNAPSHOT</version>
    </parent>

    <artifactId>raft-benchmarks-rival-jgroups</artifactId>

    <name>Reactive Raft: rival jgroups-raft</name>
    <description>Measures jgroups-raft.</description>

    <properties>
        <rival.version>1.1.4.Final</rival.version>
        <module.name>io.github.reactiveraft.benchmarks.jgroups</module.name>
        <rival.name>jgroups</rival.name>
    </properties>

    <dependencies>
        <dependency>
            <groupId>io.github.reactiveraft</groupId>
            <artifactId>raft-benchmarks-rivals-common</artifactId>
        </dependency>
        <dependency>
            <groupId>org.jgroups</groupId>
            <artifactId>jgroups-raft</artifactId>
            <version>${rival.version}</version>
        </dependency>
        <dependency>
            <groupId>io.github.reactiveraft</groupId>
            <artifactId>raft-benchmarks-rivals-contract</artifactId>
            <scope>test</scope>
        </dependency>
    </dependencies>

    <build>
        <plugins>
            <plugin>
                <groupId>org.apache.maven.plugins</groupId>
                <artifactId>maven-shade-plugin</artifactId>
            </plugin>
        </plugins>
    </build>
</project>
