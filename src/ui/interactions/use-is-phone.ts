import { PHONE_QUERY } from './phone-query.ts';
import { useMedia } from './use-media.ts';

/** Returns whether the page has its phone layout. */
export function useIsPhone(): boolean {
  return useMedia(PHONE_QUERY);
}
