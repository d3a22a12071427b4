import { readFileSync } from 'node:fs';
import { isEmpty, parseVersions, type FieldSchema, type MessageSchema } from './schema.ts';
import type { Release } from '../../kernel/release.ts';

/** A tagged field may omit `versions`. */
type RecordedField = Omit<FieldSchema, 'versions' | 'fields'> & {
  readonly versions?: string;
  readonly fields?: readonly RecordedField[];
};

const TABLES: Readonly<Record<Release, string>> = { '3.9': 'messages.json', '4.4': 'messages-4.4.json' };

/** Fields that 4.4 renamed without changing their bytes. Each maps to the name that the generated code uses. */
const RENAMED_FIELDS: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  TxnOffsetCommitRequest: { GenerationIdOrMemberEpoch: 'GenerationId' },
  VoteRequest: { CandidateEpoch: 'ReplicaEpoch', CandidateId: 'ReplicaId', CandidateDirectoryId: 'ReplicaDirectoryId' },
};

/** Reads the schemas of one release, without the messages that it has removed. */
export function readSchemas(release: Release): readonly MessageSchema[] {
  const text = readFileSync(new URL(`../spec/${TABLES[release]}`, import.meta.url), 'utf8');
  return (JSON.parse(text) as MessageSchema[])
    .filter((message) => !isEmpty(parseVersions(message.validVersions)))
    .map((message) => {
      const renamed = RENAMED_FIELDS[message.name] ?? {};
      const commonStructs = (message.commonStructs ?? []).map(({ name, fields }) => ({
        name,
        fields: normalize(fields, renamed),
      }));
      return { ...message, fields: normalize(message.fields, renamed), commonStructs };
    });
}

function normalize(fields: readonly RecordedField[], renamed: Readonly<Record<string, string>>): FieldSchema[] {
  return fields.map(({ fields: inner, ...field }) => ({
    ...field,
    name: renamed[field.name] ?? field.name,
    versions: field.versions ?? field.taggedVersions ?? 'none',
    ...(inner === undefined ? {} : { fields: normalize(inner, renamed) }),
  }));
}

/** Returns one schema per message that covers the versions and fields of both releases. */
export function mergedSchemas(): readonly MessageSchema[] {
  return mergeByName(readSchemas('3.9'), readSchemas('4.4'), mergeMessage);
}

function mergeMessage(older: MessageSchema, newer: MessageSchema): MessageSchema {
  const [before, after] = [parseVersions(older.validVersions), parseVersions(newer.validVersions)];
  const validVersions = `${Math.min(before.low, after.low)}-${Math.max(before.high, after.high)}`;
  // Share groups were a preview in 3.9, and their messages changed within a version.
  if (newer.name.includes('Share')) return { ...newer, validVersions };
  // 3.9 calls the type of a coordinator record the version of its key. The bytes are the same in both releases.
  if (newer.type === 'coordinator-key') return older;
  return {
    ...newer,
    validVersions,
    fields: mergeByName(older.fields, newer.fields, mergeField),
    commonStructs: mergeByName(older.commonStructs ?? [], newer.commonStructs ?? [], (old, struct) => ({
      name: struct.name,
      fields: mergeByName(old.fields, struct.fields, mergeField),
    })),
  };
}

function mergeField(older: FieldSchema, newer: FieldSchema): FieldSchema {
  if (newer.fields === undefined) return newer;
  return { ...newer, fields: mergeByName(older.fields ?? [], newer.fields, mergeField) };
}

/** Returns the newer list, with each item that only the older list has inserted after its predecessor there. */
function mergeByName<Item extends { readonly name: string }>(
  older: readonly Item[],
  newer: readonly Item[],
  merge: (older: Item, newer: Item) => Item,
): Item[] {
  const merged = [...newer];
  let previous = -1;
  for (const item of older) {
    const index = merged.findIndex(({ name }) => name === item.name);
    const counterpart = merged[index];
    previous = counterpart === undefined ? previous + 1 : index;
    if (counterpart === undefined) merged.splice(previous, 0, item);
    else merged[index] = merge(item, counterpart);
  }
  return merged;
}
