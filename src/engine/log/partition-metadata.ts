import type { FileTree } from '../kernel/files.ts';
import type { Uuid } from '../kernel/units.ts';
import { readText, malformed } from './checkpoint-files.ts';
import { PARTITION_METADATA } from './file-names.ts';
import { base64Decode, base64UrlEncode } from '../kernel/base64.ts';

/** A UUID (32 hex digits) as Kafka prints it: 22 characters of URL-safe base64 without padding. */
export function uuidToBase64(uuid: Uuid): string {
  const bytes = new Uint8Array(uuid.length >> 1);
  for (let i = 0; i < bytes.length; i++) bytes[i] = parseInt(uuid.slice(2 * i, 2 * i + 2), 16);
  return base64UrlEncode(bytes);
}

/** Reverses `uuidToBase64`, or returns null for invalid text. */
export function uuidFromBase64(text: string): Uuid | null {
  if (!/^[\w-]{22}$/.test(text)) return null;
  return Array.from(base64Decode(text), (byte) => byte.toString(16).padStart(2, '0')).join('');
}

/** Encodes `partition.metadata`, which has no trailing newline. */
export function encodePartitionMetadata(topicId: Uuid): string {
  return `version: 0\ntopic_id: ${uuidToBase64(topicId)}`;
}

export type PartitionMetadataRead =
  | { readonly ok: true; readonly topicId: Uuid | null }
  | { readonly ok: false; readonly message: string };

/** Reads a partition's topic id, which is null if `partition.metadata` does not exist. */
export function readPartitionMetadata(files: FileTree, dir: string): PartitionMetadataRead {
  const path = `${dir}/${PARTITION_METADATA}`;
  const text = readText(files, path);
  if (text === null) return { ok: true, topicId: null };
  const [versionLine = '', idLine = ''] = text.split('\n');
  const version = /^\S+\s+([+-]?\d+)$/.exec(versionLine)?.[1];
  if (version === undefined) return malformed(path, versionLine);
  if (Number(version) < 0)
    return { ok: false, message: `Unrecognized version of partition metadata file + (${path}): ${version}` };
  const topicId = uuidFromBase64(/^\S+\s+(\S+)$/.exec(idLine)?.[1] ?? '');
  if (topicId === null) return malformed(path, idLine);
  if (/^0+$/.test(topicId)) return { ok: false, message: `Invalid topic ID in partition metadata file (${path})` };
  return { ok: true, topicId };
}
