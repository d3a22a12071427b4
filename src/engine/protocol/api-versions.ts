import { required } from '../kernel/assert.ts';
import type { Features } from './features.ts';
import { API_VERSIONS, type ApiName } from './generated/apis.ts';

/** Returns the newest version of an API in the release that the features select. Requests are sent in this version. */
export function latestVersion({ release }: Pick<Features, 'release'>, api: ApiName): number {
  return required(API_VERSIONS[release][api], 'an API that the release has')[1];
}
