import { mkdirSync, readFileSync, writeFileSync, existsSync } from 'node:fs';
import { homedir } from 'node:os';
import { join } from 'node:path';
import { runProgram } from './java-process.ts';

export const KAFKA_VERSION = '3.9.1';

/**
 * Kafka brings an SLF4J binding of its own. With two bindings, SLF4J prints warnings into the output that we compare.
 */
const EXCLUSIONS =
  '<exclusions><exclusion><groupId>org.slf4j</groupId><artifactId>slf4j-reload4j</artifactId></exclusion>' +
  '<exclusion><groupId>org.apache.logging.log4j</groupId><artifactId>log4j-slf4j-impl</artifactId></exclusion></exclusions>';

/** The dependencies provide the servers, the command-line tools and logging, in that order. */
const pomOf = (version: string): string => `<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>highwater</groupId>
  <artifactId>kafka-class-path</artifactId>
  <version>1</version>
  <dependencies>
    <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka_2.13</artifactId><version>${version}</version>${EXCLUSIONS}</dependency>
    <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka-tools</artifactId><version>${version}</version>${EXCLUSIONS}</dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-simple</artifactId><version>1.7.36</version></dependency>
  </dependencies>
</project>
`;

const RESOLVE_MS = 600_000;

/** Returns the name of a missing program that a real Kafka needs, or null. */
export function missingPrograms(): string | null {
  for (const [program, word] of [
    ['java', '-version'],
    ['mvn', '-version'],
  ] as const) {
    if (runProgram(program, [word], { timeoutMs: 60_000 }).status !== 0) return program;
  }
  return null;
}

/** Returns the class path of a real Kafka, resolved by Maven. The result is cached in the user's cache directory. */
export function kafkaClassPath(version: string = KAFKA_VERSION): string {
  const folder = join(
    process.env['XDG_CACHE_HOME'] ?? join(homedir(), '.cache'),
    'highwater',
    `kafka-${version}-slf4j-simple`,
  );
  const cacheFile = join(folder, 'class-path.txt');
  const cached = existsSync(cacheFile) ? readFileSync(cacheFile, 'utf8').trim() : '';
  if (cached !== '' && cached.split(':').every((jar) => existsSync(jar))) return cached;
  mkdirSync(folder, { recursive: true });
  writeFileSync(join(folder, 'pom.xml'), pomOf(version));
  const args = [
    '-B',
    '-q',
    '-f',
    join(folder, 'pom.xml'),
    'dependency:build-classpath',
    `-Dmdep.outputFile=${cacheFile}`,
  ];
  const { status, out, err } = runProgram('mvn', args, { timeoutMs: RESOLVE_MS });
  if (status !== 0)
    throw new Error(`Maven could not resolve Kafka ${version}:\n${(out + err).split('\n').slice(0, 8).join('\n')}`);
  return readFileSync(cacheFile, 'utf8').trim();
}
