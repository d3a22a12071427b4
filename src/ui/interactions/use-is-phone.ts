import { useMedia } from './use-media.ts';

/** Returns whether the page has its phone layout. The style sheets use the same query. */
export function useIsPhone(): boolean {
  return useMedia('(max-width: 899px), (max-height: 559px)');
}
