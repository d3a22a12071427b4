import { utf8Encode } from '../kernel/bytes.ts';
import { fileExists, type FileTree } from '../kernel/files.ts';
import { type BrokerId, type EpochMs, type BrokerEpoch, NO_EPOCH } from '../kernel/units.ts';
import { readText, writeTextAtomically } from './checkpoint-files.ts';
import { CLEAN_SHUTDOWN_FILE, META_PROPERTIES } from './file-names.ts';
import { javaDateText } from './java-date.ts';
import { LOG_OWNER, UNAWAITED_OPERATION, type LogScope } from './log-scope.ts';

/** `meta.properties` version 0 (ZooKeeper mode). `clusterId` is 22 characters of base64. */
export interface MetaProperties {
  readonly brokerId: BrokerId;
  readonly clusterId: string;
}

export type MetaPropertiesRead =
  | { readonly ok: true; readonly properties: MetaProperties | null }
  | { readonly ok: false; readonly message: string };

/** Encodes the file as java.util.Properties does, with keys in the order recorded from Kafka. */
export function encodeMetaProperties(properties: MetaProperties, nowMs: EpochMs): string {
  return `#\n#${javaDateText(nowMs)}\nbroker.id=${properties.brokerId}\nversion=0\ncluster.id=${properties.clusterId}\n`;
}

/**
 * Reads `meta.properties` from the log dir at `prefix`. The properties are null if there is no file. Another version or
 * a missing broker id is an error.
 */
export function readMetaProperties(files: FileTree, prefix = ''): MetaPropertiesRead {
  const path = prefix + META_PROPERTIES;
  const text = readText(files, path);
  if (text === null) return { ok: true, properties: null };
  let version: string | null = null;
  let brokerId: string | null = null;
  let clusterId: string | null = null;
  for (const line of text.split('\n')) {
    const equals = line.indexOf('=');
    if (line.startsWith('#') || equals < 0) continue;
    const key = line.slice(0, equals).trim();
    const value = line.slice(equals + 1).trim();
    if (key === 'version') version = value;
    if (key === 'broker.id') brokerId = value;
    if (key === 'cluster.id') clusterId = value;
  }
  if (version !== null && version !== '0') {
    const message =
      `Found unexpected version in ${path}. ZK-based brokers that are not migrating only support version 0 ` +
      '(which is implicit when the `version` field is missing).';
    return { ok: false, message };
  }
  if (brokerId === null || !/^\d+$/.test(brokerId))
    return { ok: false, message: 'Unable to read broker.id as a base-10 number.' };
  return { ok: true, properties: { brokerId: Number(brokerId), clusterId: clusterId ?? '' } };
}

/**
 * Returns Kafka's error if the stored properties belong to another node or cluster, or null
 * (MetaPropertiesEnsemble.verify).
 */
export function verifyMetaProperties(stored: MetaProperties, expected: MetaProperties, prefix = ''): string | null {
  const path = prefix + META_PROPERTIES;
  if (stored.clusterId !== '' && stored.clusterId !== expected.clusterId) {
    return `Invalid cluster.id in: ${path}. Expected ${expected.clusterId}, but read ${stored.clusterId}`;
  }
  if (stored.brokerId === expected.brokerId) return null;
  return (
    `Stored node id ${stored.brokerId} doesn't match previous node id ${expected.brokerId} in ${path}. If you moved your data, make sure your ` +
    'configured node id matches. If you intend to create a new node, you should remove all data in your data directories.'
  );
}

export function writeMetaProperties(properties: MetaProperties, prefix: string, scope: LogScope): void {
  writeTextAtomically(prefix + META_PROPERTIES, encodeMetaProperties(properties, scope.context.nowMs), scope);
}

/**
 * Writes the clean shutdown marker, the last step of a shutdown. Its epoch is always -1 in ZooKeeper mode
 * (CleanShutdownFileHandler).
 */
export function writeCleanShutdownFile(
  prefix: string,
  scope: Pick<LogScope, 'effects'>,
  brokerEpoch: BrokerEpoch = NO_EPOCH,
): void {
  const path = prefix + CLEAN_SHUTDOWN_FILE;
  scope.effects.push({ type: 'replace', path, bytes: utf8Encode(JSON.stringify({ version: 0, brokerEpoch })) });
  scope.effects.push({ type: 'flush', owner: LOG_OWNER, operation: UNAWAITED_OPERATION, path });
}

/** Returns whether the log dir was last shut down cleanly. */
export function hasCleanShutdownFile(files: FileTree, prefix: string): boolean {
  return fileExists(files, prefix + CLEAN_SHUTDOWN_FILE);
}

/** Deletes the marker at startup, so that a later crash counts as unclean. */
export function deleteCleanShutdownFile(prefix: string, scope: Pick<LogScope, 'effects'>): void {
  scope.effects.push({ type: 'delete', path: prefix + CLEAN_SHUTDOWN_FILE });
}

/** Returns the broker epoch in a log dir's clean shutdown marker, or -1 if there is none. */
export function readCleanShutdownEpoch(files: FileTree, prefix: string): BrokerEpoch {
  return Number(/"brokerEpoch":(\d+)/.exec(readText(files, prefix + CLEAN_SHUTDOWN_FILE) ?? '')?.[1] ?? NO_EPOCH);
}
