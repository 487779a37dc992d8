<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
    <modelVersion>4.0.0</modelVersion>
    <parent>
        <groupId>io.github.reactiveraft</groupId>
        <artifactId>raft-benchmarks-rivals</artifactId>
        <version>0.7.0-SNAPSHOT</version>
    </parent>

    <artifactId>raft-benchmarks-rival-jraft</artifactId>

    <name>Reactive Raft: rival SOFAJRaft</name>
    <description>Measures SOFAJRaft.</description>

    <properties>
        <rival.version>1.4.1</rival.version>
        <module.name>io.github.reactiveraft.benchmarks.jraft</module.name>
        <netty.version>4.1.42.Final</netty.version>
        <rival.name>jraft</rival.name>
        <rocksdb.version>8.8.1</rocksdb.version>
    </properties>

    <dependencies>
        <dependency>
            <groupId>io.github.reactiveraft</groupId>
            <artifactId>raft-benchmarks-rivals-common</artifactId>
        </dependency>
        <dependency>
            <groupId>com.alipay.sofa</groupId>
            <artifactId>jraft-core</artifactId>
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
