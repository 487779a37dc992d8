<?xml version="1.0" encoding="UTF-8"?>
<!-- Where a project outside the checkout gets its files, so that its POM need not say it. -->
<settings xmlns="http://maven.apache.org/SETTINGS/1.0.0">
    <profiles>
        <profile>
            <id>files</id>
            <repositories>
                <repository>
                    <id>release</id>
                    <url>${release.url}</url>
                </repository>
                <!-- What our own build has fetched needs no download. Snapshots that were installed there stay out. -->
                <repository>
                    <id>fetched</id>
                    <url>${fetched.url}</url>
                    <snapshots>
                        <enabled>false</enabled>
                    </snapshots>
                </repository>
            </repositories>
            <pluginRepositories>
                <pluginRepository>
                    <id>fetched</id>
                    <url>${fetched.url}</url>
                </pluginRepository>
            </pluginRepositories>
        </profile>
    </profiles>
    <activeProfiles>
        <activeProfile>files</activeProfile>
    </activeProfiles>
</settings>
