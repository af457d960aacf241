<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.quorate</groupId>
    <artifactId>quorate-parent</artifactId>
    <version>${revision}</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <artifactId>quorate-image</artifactId>
  <name>Quorate image</name>
  <description>The program as a container image, built without a container engine. Needs Linux.</description>

  <properties>
    <module.name>io.quorate.image</module.name>
    <maven.install.skip>true</maven.install.skip>
    <maven.deploy.skip>true</maven.deploy.skip>
    <!-- Nothing from outside: the image has the Java and the C library of the machine that builds it. -->
    <image.base>scratch</image.base>
    <image.name>quorate:${project.version}</image.name>
  </properties>

  <!-- For the order of the build: the image has what the archive has. -->
  <dependencies>
    <dependency>
      <groupId>io.quorate</groupId>
      <artifactId>quorate-dist</artifactId>
      <version>${project.version}</version>
      <type>pom</type>
      <scope>provided</scope>
      <exclusions>
        <exclusion>
          <groupId>*</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>files</id>
            <phase>prepare-package</phase>
            <goals>
              <goal>exec</goal>
            </goals>
            <configuration>
              <executable>${project.basedir}/files</executable>
              <arguments>
                <argument>${project.build.directory}/files</argument>
                <argument>${maven.multiModuleProjectDirectory}/packaging/dist/${output.directory}/quorate-${project.version}.tar.gz</argument>
                <argument>${java.home}</argument>
                <argument>${image.base}</argument>
              </arguments>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>com.google.cloud.tools</groupId>
        <artifactId>jib-maven-plugin</artifactId>
        <version>3.5.2</version>
        <configuration>
          <from>
            <image>${image.base}</image>
          </from>
          <to>
            <image>${image.name}</image>
          </to>
          <outputPaths>
            <tar>${project.build.directory}/quorate-image.tar</tar>
          </outputPaths>
          <extraDirectories>
            <paths>
              <path>
                <from>${project.build.directory}/files/system</from>
              </path>
              <path>
                <from>${project.build.directory}/files/program</from>
                <into>/opt/quorate</into>
              </path>
            </paths>
            <permissions>
              <permission>
                <file>/opt/java/bin/*</file>
                <mode>755</mode>
              </permission>
              <permission>
                <file>/opt/java/lib/jspawnhelper</file>
                <mode>755</mode>
              </permission>
              <permission>
                <file>/lib*/**</file>
                <mode>755</mode>
              </permission>
              <permission>
                <file>/tmp</file>
                <mode>777</mode>
              </permission>
            </permissions>
          </extraDirectories>
          <container>
            <user>65532:65532</user>
            <workingDirectory>/tmp</workingDirectory>
            <environment>
              <LC_ALL>C.UTF-8</LC_ALL>
              <!-- As the launcher sets it for a node. -->
              <MALLOC_ARENA_MAX>2</MALLOC_ARENA_MAX>
            </environment>
            <entrypoint>
              <arg>/opt/java/bin/java</arg>
              <arg>-XX:MaxRAMPercentage=50</arg>
              <!-- As the launcher sets it for a node. -->
              <arg>-XX:InitiatingHeapOccupancyPercent=75</arg>
              <arg>-XX:SharedArchiveFile=/opt/java/lib/quorate.jsa</arg>
              <!-- As in the launcher: standard output is for the result. -->
              <arg>-Xlog:all=off:stdout</arg>
              <arg>-Xlog:all=warning,cds*=off:stderr</arg>
              <arg>-XX:+DisplayVMOutputToStderr</arg>
              <arg>-jar</arg>
              <arg>/opt/quorate/lib/quorate.jar</arg>
            </entrypoint>
            <args>
              <arg>--help</arg>
            </args>
          </container>
        </configuration>
        <executions>
          <execution>
            <id>image</id>
            <phase>package</phase>
            <goals>
              <goal>buildTar</goal>
            </goals>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <!-- The manifests name this tag, and must also find the image of a build without -Drevision. -->
    <profile>
      <id>plain-build</id>
      <activation>
        <property>
          <name>!revision</name>
        </property>
      </activation>
      <properties>
        <jib.to.tags>0.11.0</jib.to.tags>
      </properties>
    </profile>
  </profiles>
</project>
