import { mkdtempSync, writeFileSync } from 'node:fs';
import { hostname } from 'node:os';
import { join } from 'node:path';
import { RELEASE_VERSIONS, type Release } from '../../../engine/kernel/release.ts';
import { kafkaClassPath } from '../class-path.ts';
import { SMALL_JVM } from '../java-process.ts';

/** Returns the options of a JVM that resolves names only in a hosts file of its own, which has these addresses. */
export function isolatedJvm(
  release: Release,
  folder: string,
  addresses: Readonly<Record<string, string>> = {},
): readonly string[] {
  return [...SMALL_JVM, hostsOption(folder, addresses), '-cp', kafkaClassPath(RELEASE_VERSIONS[release])];
}

/** Writes a hosts file, and returns the JVM option that makes it the only source of addresses. */
export function hostsOption(folder: string, addresses: Readonly<Record<string, string>>): string {
  const hosts = join(mkdtempSync(join(folder, 'jvm-')), 'hosts');
  const entries = Object.entries({ localhost: '127.0.0.1', [hostname()]: '127.0.0.1', ...addresses });
  writeFileSync(hosts, entries.map(([name, address]) => `${address} ${name}\n`).join(''));
  return `-Djdk.net.hosts.file=${hosts}`;
}
