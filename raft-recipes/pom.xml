<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
    <modelVersion>4.0.0</modelVersion>
    <parent>
        <groupId>io.github.reactiveraft</groupId>
        <artifactId>raft-parent</artifactId>
        <version>0.7.0-SNAPSHOT</version>
    </parent>

    <artifactId>raft-recipes</artifactId>

    <name>Reactive Raft: Recipes</name>
    <description>Locks, leader latches, maps, queues and more, as Mono and Flux.</description>

    <properties>
        <test.forks>2</test.forks>
        <!-- The API has types of optional libraries. To require them transitively would force them on every user. -->
        <lint.module>,-exports</lint.module>
        <bucket4j.version>8.24.0</bucket4j.version>
        <shedlock.version>7.12.0</shedlock.version>
        <spring-integration.version>7.2.1</spring-integration.version>
        <!-- The last versions whose contract tests are published. -->
        <bucket4j-contract.version>8.19.0</bucket4j-contract.version>
        <shedlock-contract.version>6.6.1</shedlock-contract.version>
    </properties>

    <dependencies>
        <dependency>
            <groupId>io.github.reactiveraft</groupId>
            <artifactId>raft-api</artifactId>
        </dependency>
        <dependency>
            <groupId>io.github.reactiveraft</groupId>
            <artifactId>raft-tables</artifactId>
        </dependency>
        <!-- So that this one dependency is enough to run a member or a remote client. The code needs neither. -->
        <dependency>
            <groupId>io.github.reactiveraft</groupId>
            <artifactId>raft-core</artifactId>
        </dependency>
        <dependency>
            <groupId>io.github.reactiveraft</groupId>
            <artifactId>raft-transport-rsocket</artifactId>
        </dependency>
        <dependency>
            <groupId>org.pcollections</groupId>
            <artifactId>pcollections</artifactId>
        </dependency>
        <dependency>
            <groupId>org.slf4j</groupId>
            <artifactId>slf4j-api</artifactId>
        </dependency>
        <dependency>
            <groupId>ch.qos.logback</groupId>
            <artifactId>logback-classic</artifactId>
            <scope>test</scope>
        </dependency>

        <!-- For the adapters, and their contracts. -->
        <dependency>
            <groupId>org.springframework.integration</groupId>
            <artifactId>spring-integration-core</artifactId>
            <version>${spring-integration.version}</version>
            <optional>true</optional>
        </dependency>
        <dependency>
            <groupId>net.javacrumbs.shedlock</groupId>
            <artifactId>shedlock-core</artifactId>
            <version>${shedlock.version}</version>
            <optional>true</optional>
        </dependency>
        <dependency>
            <groupId>com.bucket4j</groupId>
            <artifactId>bucket4j_jdk17-core</artifactId>
            <version>${bucket4j.version}</version>
            <optional>true</optional>
        </dependency>
        <dependency>
            <groupId>net.javacrumbs.shedlock</groupId>
            <artifactId>shedlock-test-support</artifactId>
            <version>${shedlock-contract.version}</version>
            <scope>test</scope>
            <exclusions>
                <exclusion>
                    <groupId>net.javacrumbs.shedlock</groupId>
                    <artifactId>shedlock-core</artifactId>
                </exclusion>
            </exclusions>
        </dependency>
        <dependency>
            <groupId>com.bucket4j</groupId>
            <artifactId>bucket4j_jdk17-core</artifactId>
            <version>${bucket4j-contract.version}</version>
            <type>test-jar</type>
            <scope>test</scope>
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
                            <excludes>
                                <!-- They time calls of libraries that run in real time. -->
                                <exclude>io/github/reactiveraft/recipes/bucket4j/RaftProxyManager.class</exclude>
                                <exclude>io/github/reactiveraft/recipes/shedlock/RaftLockProvider.class</exclude>
                                <!-- The application's blocking calls run on Reactor's scheduler for those. -->
                                <exclude>io/github/reactiveraft/recipes/Recipes$Builder.class</exclude>
                            </excludes>
                        </configuration>
                    </execution>
                </executions>
            </plugin>

            <!-- For the simulator's tests. -->
            <plugin>
                <groupId>org.apache.maven.plugins</groupId>
                <artifactId>maven-jar-plugin</artifactId>
                <executions>
                    <execution>
                        <id>audited-machine</id>
                        <goals>
                            <goal>test-jar</goal>
                        </goals>
                        <configuration>
                            <includes>
                                <include>**/AuditedMachine.class</include>
                                <include>**/DiskTwin.class</include>
                                <include>**/LogAudit*.class</include>
                                <include>**/LogEntryContext.class</include>
                            </includes>
                        </configuration>
                    </execution>
                </executions>
            </plugin>
        </plugins>
    </build>

    <profiles>
        <!-- The build of the demo lacks this module, and Maven would warn of that. -->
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
