<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
    <modelVersion>4.0.0</modelVersion>
    <parent>
        <groupId>io.github.reactiveraft</groupId>
        <artifactId>raft-verification</artifactId>
        <version>0.7.0-SNAPSHOT</version>
        <relativePath>../../pom.xml</relativePath>
    </parent>

    <artifactId>raft-benchmarks-probe</artifactId>

    <name>Reactive Raft: benchmark probe</name>
    <description>Runs within every measured process. Has few dependencies, so that they do not conflict with those of the measured systems.</description>

    <properties>
        <module.name>io.github.reactiveraft.benchmarks.probe</module.name>
        <slow.groups>any() | none()</slow.groups>
    </properties>

    <dependencies>
        <dependency>
            <groupId>io.github.reactiveraft</groupId>
            <artifactId>raft-processes</artifactId>
            <version>${project.version}</version>
        </dependency>
        <dependency>
            <groupId>org.jspecify</groupId>
            <artifactId>jspecify</artifactId>
        </dependency>
        <dependency>
            <groupId>org.hdrhistogram</groupId>
            <artifactId>HdrHistogram</artifactId>
        </dependency>
    </dependencies>

    <build>
        <plugins>
            <plugin>
                <groupId>de.thetaphi</groupId>
                <artifactId>forbiddenapis</artifactId>
                <executions>
                    <execution>
                        <id>main</id>
                        <configuration>
                            <!-- The rules for Reactor name classes that are not on this class path. -->
                            <ignoreSignaturesOfMissingClasses>true</ignoreSignaturesOfMissingClasses>
                            <excludes>
                                <!-- Main classes read the clock, end the process and create systems by the names of their classes. -->
                                <exclude>io/github/reactiveraft/benchmarks/probe/*Main.class</exclude>
                                <exclude>io/github/reactiveraft/benchmarks/probe/*Main$*.class</exclude>
                                <!-- No portable class reports the allocation of threads. -->
                                <exclude>io/github/reactiveraft/benchmarks/system/Allocation.class</exclude>
                                <!-- The number of rows is a system property, as for the systems that book seats. -->
                                <exclude>io/github/reactiveraft/benchmarks/system/RowCaller.class</exclude>
                            </excludes>
                        </configuration>
                    </execution>
                </executions>
            </plugin>

            <!-- One file that comes before a rival's jar on the class path: verification/benchmarks/probe/target/probe.jar -->
            <plugin>
                <groupId>org.apache.maven.plugins</groupId>
                <artifactId>maven-shade-plugin</artifactId>
                <executions>
                    <execution>
                        <id>probe</id>
                        <goals>
                            <goal>shade</goal>
                        </goals>
                        <phase>package</phase>
                        <configuration combine.self="override">
                            <outputFile>${project.build.directory}/probe.jar</outputFile>
                            <createDependencyReducedPom>false</createDependencyReducedPom>
                            <filters>
                                <filter>
                                    <artifact>*:*</artifact>
                                    <excludes>
                                        <exclude>META-INF/MANIFEST.MF</exclude>
                                        <exclude>module-info.class</exclude>
                                        <exclude>META-INF/versions/*/module-info.class</exclude>
                                    </excludes>
                                </filter>
                            </filters>
                        </configuration>
                    </execution>
                </executions>
            </plugin>
        </plugins>
    </build>
</project>
