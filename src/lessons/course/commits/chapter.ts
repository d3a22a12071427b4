import type { Chapter } from '../../format/lesson.ts';
import { highWatermark } from './high-watermark.ts';
import { inSyncReplicas } from './in-sync-replicas.ts';
import { nextFetchTells } from './next-fetch-tells.ts';
import { pullNotPush } from './pull-not-push.ts';
import { uncleanElection } from './unclean-election.ts';

export const commits: Chapter = {
  id: 'commits',
  title: { en: 'The ISR and the high watermark', ko: 'ISR과 하이워터마크' },
  lessons: [inSyncReplicas, uncleanElection, highWatermark, nextFetchTells, pullNotPush],
};
