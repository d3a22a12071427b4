import { required } from '../kernel/assert.ts';
import type { Features } from './features.ts';
import { API_VERSIONS, type ApiName } from './generated/apis.ts';

/** Returns the newest version of an API in the release that the features select. Requests are sent in this version. */
export function latestVersion({ release }: Pick<Features, 'release'>, api: ApiName): number {
  return required(API_VERSIONS[release][api], 'an API that the release has')[1];
}

/** The first versions that identify topics by id instead of by name. */
const FIRST_VERSION_WITH_TOPIC_IDS = { Produce: 13, OffsetCommit: 10, OffsetFetch: 10, TxnOffsetCommit: 6 } as const;

/** The admin client and classic consumers commit and fetch offsets in this version. */
export const LAST_OFFSET_VERSION_WITH_NAMES = FIRST_VERSION_WITH_TOPIC_IDS.OffsetCommit - 1;

/** Returns whether a request or response identifies its topics by id, so that it has no topic names on the wire. */
export function usesTopicIds(frame: {
  readonly api: keyof typeof FIRST_VERSION_WITH_TOPIC_IDS;
  readonly version: number;
}): boolean {
  return frame.version >= FIRST_VERSION_WITH_TOPIC_IDS[frame.api];
}
