import { serveEmbedding } from '../../app/embed/serve-embedding.ts';
import type { Playground } from '../../app/playground.ts';
import { pageAddress } from '../interactions/page-address.ts';
import type { EmbedKind } from './mount.tsx';
import { download } from '../../downloads/download.ts';

/** Connects an embed to its host page, which also hears of each finished lesson. */
export async function serveHost(playground: Playground, kind: EmbedKind, origin: string | null): Promise<void> {
  const post = serveEmbedding(playground, window, origin);
  if (kind !== 'lesson') return;
  const { onResult } = await download(() => import('../lessons/completions.ts'));
  onResult(playground, ({ lesson, link }) =>
    post({ highwater: 1, type: 'completed', lesson, result: pageAddress() + link }),
  );
}
