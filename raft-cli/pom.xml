<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
    <modelVersion>4.0.0</modelVersion>

    <parent>
        <groupId>io.github.reactiveraft</groupId>
        <artifactId>raft-parent</artifactId>
        <version>0.7.0-SNAPSHOT</version>
    </parent>

    <artifactId>raft-cli</artifactId>

    <name>Reactive Raft: command line</name>
    <description>The raft command, for operators of any cluster.</description>

    <properties>
        <module.name>io.github.reactiveraft.cli</module.name>
        <main.class>io.github.reactiveraft.cli.RaftApp</main.class>
        <release.phase>none</release.phase>
        <!-- The slow tests mostly wait for real hosts and their timeouts. -->
        <test.forks>3</test.forks>
    </properties>

    <dependencies>
        <dependency>
            <groupId>io.github.reactiveraft</groupId>
            <artifactId>raft-commands</artifactId>
            <version>${project.version}</version>
        </dependency>
        <dependency>
            <groupId>io.github.reactiveraft</groupId>
            <artifactId>raft-recipes</artifactId>
        </dependency>
        <dependency>
            <groupId>io.github.reactiveraft</groupId>
            <artifactId>raft-tables</artifactId>
        </dependency>
        <dependency>
            <groupId>io.projectreactor.netty</groupId>
            <artifactId>reactor-netty-http</artifactId>
        </dependency>
        <!-- Reads and writes the CSV of 'raft table'. It has no dependencies of its own. -->
        <dependency>
            <groupId>de.siegmar</groupId>
            <artifactId>fastcsv</artifactId>
            <version>${fastcsv.version}</version>
        </dependency>
        <!-- Errors are one line; the library logs nothing beside it. -->
        <dependency>
            <groupId>org.slf4j</groupId>
            <artifactId>slf4j-nop</artifactId>
            <version>${slf4j.version}</version>
            <scope>runtime</scope>
            <optional>true</optional>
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
                                <!-- Commands block their main thread and read the clock. -->
                                <exclude>**/*Command.class</exclude>
                                <!-- These do the work of such a command. -->
                                <exclude>**/table/ImportRun.class</exclude>
                                <exclude>**/table/LiveBackups.class</exclude>
                                <!-- It reads the environment. -->
                                <exclude>**/RaftApp.class</exclude>
                            </excludes>
                        </configuration>
                    </execution>
                </executions>
            </plugin>
            <!-- The command line in one file: java -jar raft-cli/target/raft.jar -->
            <plugin>
                <groupId>org.apache.maven.plugins</groupId>
                <artifactId>maven-shade-plugin</artifactId>
                <executions>
                    <execution>
                        <id>raft</id>
                        <goals>
                            <goal>shade</goal>
                        </goals>
                        <phase>package</phase>
                        <configuration>
                            <outputFile>${project.basedir}/target/raft.jar</outputFile>
                        </configuration>
                    </execution>
                </executions>
            </plugin>
            <plugin>
                <groupId>org.apache.maven.plugins</groupId>
                <artifactId>maven-resources-plugin</artifactId>
                <executions>
                    <execution>
                        <id>release-folder</id>
                        <goals>
                            <goal>copy-resources</goal>
                        </goals>
                        <phase>verify</phase>
                        <configuration>
                            <outputDirectory>${release.folder}</outputDirectory>
                            <resources>
                                <resource>
                                    <directory>${project.basedir}/target</directory>
                                    <includes>
                                        <include>raft.jar</include>
                                    </includes>
                                </resource>
                            </resources>
                        </configuration>
                    </execution>
                </executions>
            </plugin>
        </plugins>
    </build>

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
                    <artifactId>raft-processes</artifactId>
                    <version>${project.version}</version>
                    <scope>test</scope>
                </dependency>
            </dependencies>
        </profile>
    </profiles>
</project>
