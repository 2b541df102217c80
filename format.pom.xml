<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>dev.skew</groupId>
    <artifactId>skew-parent</artifactId>
    <version>1.0.0</version>
    <relativePath>pom.xml</relativePath>
  </parent>

  <artifactId>skew-format</artifactId>
  <packaging>pom</packaging>
  <name>Skew format check</name>
  <description>Checks the format of all Java sources while the simulator is linted. This file is in
    the root directory because Spotless reads only files below its module.</description>

  <dependencies>
    <dependency>
      <!-- Only for ordering: the other build thread must be free for the simulator. -->
      <groupId>dev.skew</groupId>
      <artifactId>skew-visualizer</artifactId>
      <version>${project.version}</version>
      <type>pom</type>
    </dependency>
  </dependencies>

  <build>
    <directory>target/format</directory>
    <plugins>
      <plugin>
        <groupId>com.diffplug.spotless</groupId>
        <artifactId>spotless-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>all-modules</id>
            <phase>verify</phase>
            <goals>
              <goal>check</goal>
            </goals>
            <configuration>
              <java>
                <includes>
                  <include>*/src/*/java/**/*.java</include>
                  <include>simulator/**/src/*/java/**/*.java</include>
                  <include>docs/extending/src/*/java/**/*.java</include>
                  <include>.ci/*.java</include>
                </includes>
              </java>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
