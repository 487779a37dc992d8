<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
    <modelVersion>4.0.0</modelVersion>
    <parent>
        <groupId>io.github.reactiveraft</groupId>
        <artifactId>raft-benchmarks-rivals</artifactId>
        <version>0.7.0-SNAPSHOT</version>
    </parent>

    <artifactId>raft-benchmarks-rival-etcd</artifactId>

    <name>Reactive Raft: rival etcd</name>
    <description>Measures etcd.</description>

    <properties>
        <rival.version>0.8.7</rival.version>
        <module.name>io.github.reactiveraft.benchmarks.etcd</module.name>
        <netty.version>4.2.15.Final</netty.version>
        <rival.name>etcd</rival.name>
    </properties>

    <dependencies>
        <dependency>
            <groupId>io.github.reactiveraft</groupId>
            <artifactId>raft-benchmarks-rivals-common</artifactId>
        </dependency>
        <dependency>
            <groupId>io.etcd</groupId>
            <artifactId>jetcd-core</artifactId>
            <version>${rival.version}</version>
        </dependency>
        <dependency>
            <groupId>org.slf4j</groupId>
            <artifactId>slf4j-simple</artifactId>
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
