import { readFileSync, writeFileSync } from 'node:fs';
import { brotliCompressSync, brotliDecompressSync } from 'node:zlib';
import type { Release } from '../../../engine/kernel/release.ts';
import type { ApiName } from '../../../engine/protocol/generated/apis.ts';
import type { BatchFields } from '../../../engine/protocol/record-batch.ts';

/** Every topic, group and transactional id of a transcript starts with this. */
export const PREFIX = 'test-';

export interface BatchSpec extends BatchFields {
  readonly timestamps: readonly number[];
  readonly flaw?: 'none' | 'noKey' | 'crc' | 'truncated' | 'large';
}

/** A message as a transcript has it: bytes are Latin-1 text, ids are labels, and a request's zero fields may be absent. */
export type Portable<T> = T extends Uint8Array
  ? string
  : T extends readonly Uint8Array[]
    ? readonly BatchSpec[]
    : T extends readonly (infer Item)[]
      ? readonly Portable<Item>[]
      : T extends object
        ? { readonly [Key in keyof T]?: Portable<T[Key]> }
        : T;

export type Struct = Readonly<Record<string, unknown>>;

export interface Request {
  /** The request's position before shrinking. The client id contains it, and so do the member ids that it creates. */
  readonly id: number;
  readonly api: ApiName;
  readonly version: number;
  readonly body: Struct;
}

/** A request, and the responses that arrived before the next one, by request id. They may answer earlier requests. */
export interface Exchange {
  readonly request: Request;
  readonly responses: Readonly<Record<number, Struct | 'disconnected'>>;
}

export type Transcript = readonly Exchange[];

/**
 * Share groups have their own sequences, because their internal topic would show in the responses of the others. So do
 * client quotas, because a default quota would throttle the others.
 */
export type Suite = 'general' | 'share' | 'quotas';

const fileOf = (name: string): URL => new URL(`kafka-${name}.json.br`, import.meta.url);

/** Returns the transcripts of the fixed seeds, followed by those of other sequences that once differed. */
export function readTranscripts(release: Release): readonly Transcript[] {
  return [release, `${release}-regressions`, `${release}-quotas`, ...(release === '4.4' ? ['4.4-share'] : [])].flatMap(
    (name) => JSON.parse(brotliDecompressSync(readFileSync(fileOf(name))).toString()) as Transcript[],
  );
}

export function writeTranscripts(release: Release, suite: Suite, transcripts: readonly Transcript[]): void {
  writeFileSync(
    fileOf(suite === 'general' ? release : `${release}-${suite}`),
    brotliCompressSync(JSON.stringify(transcripts)),
  );
}

/** Returns one line for each request and response. */
export function formatTranscript(transcript: Transcript): string {
  return transcript
    .flatMap(({ request: { id, api, version, body }, responses }) => [
      `${id} > ${api} v${version} ${formatValue(body)}`,
      ...Object.entries(responses).map(([to, response]) => `${to} < ${formatValue(response).slice(0, 400)}`),
    ])
    .join('\n');
}

export function formatValue(value: unknown): string {
  return value === undefined ? 'nothing' : JSON.stringify(value).replaceAll(/"(\w+)":/g, '$1:');
}
