<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
    <modelVersion>4.0.0</modelVersion>

    <parent>
        <groupId>io.github.reactiveraft</groupId>
        <artifactId>raft-parent</artifactId>
        <version>0.7.0-SNAPSHOT</version>
    </parent>

    <artifactId>raft-bom</artifactId>
    <packaging>pom</packaging>

    <name>Reactive Raft: BOM</name>
    <description>The versions of the modules that belong together.</description>

    <dependencyManagement>
        <dependencies>
            <dependency>
                <groupId>io.github.reactiveraft</groupId>
                <artifactId>raft-api</artifactId>
                <version>${project.version}</version>
            </dependency>
            <dependency>
                <groupId>io.github.reactiveraft</groupId>
                <artifactId>raft-core</artifactId>
                <version>${project.version}</version>
            </dependency>
            <dependency>
                <groupId>io.github.reactiveraft</groupId>
                <artifactId>raft-transport-rsocket</artifactId>
                <version>${project.version}</version>
            </dependency>
            <dependency>
                <groupId>io.github.reactiveraft</groupId>
                <artifactId>raft-config</artifactId>
                <version>${project.version}</version>
            </dependency>
            <dependency>
                <groupId>io.github.reactiveraft</groupId>
                <artifactId>raft-micrometer</artifactId>
                <version>${project.version}</version>
            </dependency>
            <dependency>
                <groupId>io.github.reactiveraft</groupId>
                <artifactId>raft-tables</artifactId>
                <version>${project.version}</version>
            </dependency>
            <dependency>
                <groupId>io.github.reactiveraft</groupId>
                <artifactId>raft-rocksdb</artifactId>
                <version>${project.version}</version>
            </dependency>
            <dependency>
                <groupId>io.github.reactiveraft</groupId>
                <artifactId>raft-recipes</artifactId>
                <version>${project.version}</version>
            </dependency>
            <dependency>
                <groupId>io.github.reactiveraft</groupId>
                <artifactId>raft-spring-boot-starter</artifactId>
                <version>${project.version}</version>
            </dependency>
            <dependency>
                <groupId>io.github.reactiveraft</groupId>
                <artifactId>raft-test</artifactId>
                <version>${project.version}</version>
            </dependency>
        </dependencies>
    </dependencyManagement>

    <build>
        <plugins>
            <!-- Published without its parent, so that users get only the versions of our modules. -->
            <plugin>
                <groupId>org.codehaus.mojo</groupId>
                <artifactId>flatten-maven-plugin</artifactId>
                <executions>
                    <execution>
                        <id>flatten</id>
                        <goals>
                            <goal>flatten</goal>
                        </goals>
                        <phase>process-resources</phase>
                        <configuration>
                            <flattenMode>bom</flattenMode>
                            <updatePomFile>true</updatePomFile>
                            <outputDirectory>${project.build.directory}</outputDirectory>
                            <flattenedPomFilename>flattened-pom.xml</flattenedPomFilename>
                            <pomElements>
                                <dependencyManagement>interpolate</dependencyManagement>
                                <dependencies>remove</dependencies>
                                <properties>remove</properties>
                            </pomElements>
                        </configuration>
                    </execution>
                </executions>
            </plugin>
        </plugins>
    </build>
</project>
