import type { Chapter } from '../../format/lesson.ts';
import { nearestFollower } from './nearest-follower.ts';
import { replacingADisk } from './replacing-a-disk.ts';
import { acrossRacks } from './replicas-across-racks.ts';
import { twoDataCentres } from './two-data-centres.ts';

export const zones: Chapter = {
  id: 'zones',
  title: { en: 'Zones and disks', ko: '가용 영역과 디스크' },
  lessons: [acrossRacks, twoDataCentres, nearestFollower, replacingADisk],
};
