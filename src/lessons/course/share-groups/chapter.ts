import type { Chapter } from '../../format/lesson.ts';
import { acquisitionLock } from './acquisition-lock.ts';
import { deliveryLimit } from './delivery-limit.ts';
import { shareGroup } from './share-group.ts';

export const shareGroups: Chapter = {
  id: 'share-groups',
  title: { en: 'Share groups', ko: '공유 그룹' },
  lessons: [shareGroup, acquisitionLock, deliveryLimit],
};
