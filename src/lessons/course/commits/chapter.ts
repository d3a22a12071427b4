import type { Chapter } from '../../format/lesson.ts';
import { highWatermark } from './high-watermark.ts';
import { inSyncReplicas } from './in-sync-replicas.ts';
import { nextFetchTells } from './next-fetch-tells.ts';
import { pullNotPush } from './pull-not-push.ts';
import { uncleanElection } from './unclean-election.ts';

export const commits: Chapter = {
  id: 'commits',
  title: { en: 'What is committed', ko: '커밋된다는 것' },
  lessons: [inSyncReplicas, uncleanElection, highWatermark, nextFetchTells, pullNotPush],
};
