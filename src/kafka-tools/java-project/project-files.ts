import { RELEASE_VERSIONS } from '../../engine/kernel/release.ts';

export const POM = `<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>example</groupId>
  <artifactId>application</artifactId>
  <version>1</version>

  <properties>
    <maven.compiler.release>25</maven.compiler.release>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
  </properties>

  <dependencies>
    <dependency>
      <groupId>org.apache.kafka</groupId>
      <artifactId>kafka-clients</artifactId>
      <version>${RELEASE_VERSIONS['4.4']}</version>
    </dependency>
    <dependency>
      <groupId>com.h2database</groupId>
      <artifactId>h2</artifactId>
      <version>2.6.260</version>
    </dependency>
    <!-- The Kafka client would otherwise bring an older API, which cannot find this logger. -->
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-api</artifactId>
      <version>2.0.20</version>
    </dependency>
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-simple</artifactId>
      <version>2.0.20</version>
    </dependency>
  </dependencies>

  <build>
    <finalName>application</finalName>
    <plugins>
      <plugin>
        <artifactId>maven-enforcer-plugin</artifactId>
        <version>3.8.0</version>
        <executions>
          <execution>
            <goals>
              <goal>enforce</goal>
            </goals>
            <configuration>
              <rules>
                <requireMavenVersion>
                  <version>3.10</version>
                </requireMavenVersion>
              </rules>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-compiler-plugin</artifactId>
        <version>3.16.0</version>
      </plugin>
      <!-- The libraries are copied to target/lib, where the manifest of the jar refers to them. -->
      <plugin>
        <artifactId>maven-dependency-plugin</artifactId>
        <version>3.11.0</version>
        <executions>
          <execution>
            <goals>
              <goal>copy-dependencies</goal>
            </goals>
            <configuration>
              <outputDirectory>target/lib</outputDirectory>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-jar-plugin</artifactId>
        <version>3.5.1</version>
        <configuration>
          <archive>
            <manifest>
              <mainClass>example.Application</mainClass>
              <addClasspath>true</addClasspath>
              <classpathPrefix>lib/</classpathPrefix>
            </manifest>
            <!-- The client's compression libraries load native code. -->
            <manifestEntries>
              <Enable-Native-Access>ALL-UNNAMED</Enable-Native-Access>
            </manifestEntries>
          </archive>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
`;

export const LOGGER_PROPERTIES = `# With info, the clients also log their configs, their rebalances and where they resume.
org.slf4j.simpleLogger.defaultLogLevel=warn
`;

export const README = `# A Kafka application from Highwater

\`run()\` in \`src/main/java/example/Application.java\` has the lines of the Code panel, and their configs follow it.
\`Settings.java\` has the topics and the sample orders. You need Java 25 or newer, Maven 3.10 or newer, and a Kafka to experiment on.

## Run it

Run these commands in this folder:

    mvn -q package
    java -cp target/application.jar example.Tools setup
    java -jar target/application.jar
    java -cp target/application.jar example.Tools show

\`setup\` creates the missing topics with one partition, and the tables in \`data/\`. It writes the sample orders if their
topic or table is empty. \`show\` prints the tables, and the topics as a \`read_committed\` consumer sees them.

The application prints only warnings and errors. Its exit code is 0 when \`run()\` returns, and 1 after an exception.
Stop a poll loop with Ctrl+C. To start over, delete the topics, the consumer group and \`data/\`.

| Option of every \`java\` command | Meaning |
| --- | --- |
| \`--bootstrap-server HOST:PORT\` | The brokers. The default is \`localhost:9092\`. |
| \`--command-config FILE\` | A properties file for all clients, for example with TLS or SASL configs |
| \`--instance NAME\` | The name of this instance. It is the \`client.id\`, and other configs may contain it. |

## Crash it

Use \`kill -9\`. To crash before a certain line, put \`Runtime.getRuntime().halt(137);\` there and build again. Then remove
that line, build and start the application, and compare the tables with the topics.

## Run a second instance

The first process that opens the H2 database serves it to the others, so start \`watch\` first. It prints the tables
whenever they change, and keeps them available while an instance is paused or down. Use a terminal for each command:

    java -cp target/application.jar example.Tools watch
    java -jar target/application.jar
    java -jar target/application.jar --instance second

Pause the first instance with \`kill -STOP\`. The second one takes over after \`session.timeout.ms\`. Then resume the first
with \`kill -CONT\`.

## How the timing differs from the page

- The page slows down the network and each line. Here a line takes microseconds and a request milliseconds, so a
  \`kill\` rarely hits the gap between two lines, and a race can end differently.
- A config that \`Application.java\` does not set has Kafka's default. The page changes some timeouts and \`linger.ms\`.
- \`setup\` writes all sample orders at once, while some arrive later on the page.
- The page restarts an application that fails. Here you start it again, and a consumer then waits until the session of
  the crashed one has expired.
- A new group waits for the broker's \`group.initial.rebalance.delay.ms\`, which is 3 seconds by default.
`;
