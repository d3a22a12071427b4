import type { Playground } from '../../app/playground.ts';
import type { DecodedLink } from '../../scenario/links/shared-run.ts';
import { Investigation } from '../on-call/lazy-chunks.ts';
import { download } from '../../downloads/download.ts';

export interface OpenedAddress {
  readonly link: DecodedLink | null;
  /** Whether the link opens anew, instead of the run that the page showed when it unloaded. */
  readonly opensAnew?: boolean;
  readonly begin: (playground: Playground) => void;
}

/** Decodes the link in the URL, which points to a run or a lesson. */
export async function openAddress({ hash }: Pick<Location, 'hash'>, query: URLSearchParams): Promise<OpenedAddress> {
  if (hash.startsWith('#/1/file/')) {
    const link = await (await download(() => import('../teaching/resolve-short-link.ts'))).resolveShortLink(hash);
    return typeof link === 'string'
      ? openAddress({ hash: link }, query)
      : { link, opensAnew: true, begin: () => undefined };
  }
  if (hash.startsWith('#/1/lesson/'))
    return (await download(() => import('../lessons/open-address.ts'))).openLessonAddress(hash, Investigation.load);
  if (/^#\/1\/(course|result|draft)\//.test(hash))
    return (await download(() => import('../teaching/open-address.ts'))).openTeachingAddress(hash);
  const link = hash.startsWith('#/')
    ? (await download(() => import('../../scenario/links/link.ts'))).decodeLink(hash)
    : null;
  return {
    link: link?.ok === true && query.has('paused') ? { ...link, run: { ...link.run, startsPaused: true } } : link,
    begin: () => undefined,
  };
}
