<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
    <modelVersion>4.0.0</modelVersion>
    <parent>
        <groupId>io.github.reactiveraft</groupId>
        <artifactId>raft-verification</artifactId>
        <version>0.7.0-SNAPSHOT</version>
    </parent>

    <artifactId>raft-simulator</artifactId>

    <name>Reactive Raft: simulator</name>
    <description>Verifies the library itself with random faults, operators' mistakes and planted bugs. Not published.</description>

    <properties>
        <module.name>io.github.reactiveraft.simulator</module.name>
        <main.class>io.github.reactiveraft.test.cli.SimulatorApp</main.class>
        <!-- As in raft-test. -->
        <test.forks>2</test.forks>
        <!-- Simulated disks are on the heap, and the checks for harm fill them with large commands. -->
        <test.heap>2g</test.heap>
        <!-- It only ends a test that hangs. Some take three minutes of processor time on a slow machine. -->
        <test.timeout>10 m</test.timeout>
    </properties>

    <dependencies>
        <dependency>
            <groupId>io.github.reactiveraft</groupId>
            <artifactId>raft-test</artifactId>
        </dependency>
        <dependency>
            <groupId>io.github.reactiveraft</groupId>
            <artifactId>raft-transport-rsocket</artifactId>
        </dependency>
        <dependency>
            <groupId>io.github.reactiveraft</groupId>
            <artifactId>raft-recipes</artifactId>
        </dependency>
        <dependency>
            <!-- The simulated clusters need it at run time, and the parent has it only for tests. -->
            <groupId>io.projectreactor</groupId>
            <artifactId>reactor-test</artifactId>
            <scope>compile</scope>
        </dependency>
        <dependency>
            <groupId>com.google.jimfs</groupId>
            <artifactId>jimfs</artifactId>
            <version>1.3.2</version>
        </dependency>
        <dependency>
            <groupId>info.picocli</groupId>
            <artifactId>picocli</artifactId>
        </dependency>
        <dependency>
            <groupId>tools.jackson.core</groupId>
            <artifactId>jackson-databind</artifactId>
        </dependency>
        <dependency>
            <groupId>ch.qos.logback</groupId>
            <artifactId>logback-classic</artifactId>
            <scope>provided</scope>
        </dependency>
        <dependency>
            <groupId>io.github.reactiveraft</groupId>
            <artifactId>raft-api</artifactId>
            <version>${project.version}</version>
            <type>test-jar</type>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>io.github.reactiveraft</groupId>
            <artifactId>raft-test</artifactId>
            <version>${project.version}</version>
            <type>test-jar</type>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>io.github.reactiveraft</groupId>
            <artifactId>raft-recipes</artifactId>
            <version>${project.version}</version>
            <type>test-jar</type>
            <scope>test</scope>
        </dependency>
        <dependency>
            <!-- Planted bugs name its tests, so it has to be built first. -->
            <groupId>io.github.reactiveraft</groupId>
            <artifactId>raft-config</artifactId>
            <scope>test</scope>
        </dependency>
        <dependency>
            <!-- Some tests of raft-test that planted bugs name need it. -->
            <groupId>io.github.reactiveraft</groupId>
            <artifactId>raft-rocksdb</artifactId>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>com.tngtech.archunit</groupId>
            <artifactId>archunit-junit5</artifactId>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>io.github.java-diff-utils</groupId>
            <artifactId>java-diff-utils</artifactId>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>org.junit.platform</groupId>
            <artifactId>junit-platform-launcher</artifactId>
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
                                <!-- Command line classes print and read the clock. -->
                                <exclude>io/github/reactiveraft/test/cli/*App.class</exclude>
                                <exclude>io/github/reactiveraft/test/cli/*App$*.class</exclude>
                                <exclude>io/github/reactiveraft/test/cli/*Command.class</exclude>
                                <exclude>io/github/reactiveraft/test/cli/*Command$*.class</exclude>
                            </excludes>
                        </configuration>
                    </execution>
                </executions>
            </plugin>

            <!-- The simulator in one file: java -jar verification/target/raft-simulator.jar -->
            <plugin>
                <groupId>org.apache.maven.plugins</groupId>
                <artifactId>maven-shade-plugin</artifactId>
                <executions>
                    <execution>
                        <id>simulator</id>
                        <goals>
                            <goal>shade</goal>
                        </goals>
                        <phase>package</phase>
                        <configuration>
                            <outputFile>${project.basedir}/../target/raft-simulator.jar</outputFile>
                            <artifactSet>
                                <excludes>
                                    <!-- Needed by users' tests, but not by the simulator. -->
                                    <exclude>org.junit.*:*</exclude>
                                    <exclude>org.apiguardian:*</exclude>
                                    <exclude>org.opentest4j:*</exclude>
                                </excludes>
                            </artifactSet>
                        </configuration>
                    </execution>
                </executions>
            </plugin>
        </plugins>
    </build>
</project>
