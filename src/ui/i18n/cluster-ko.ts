import type { clusterEn } from './cluster-en.ts';
import type { Widened } from './en.ts';

export const clusterKo: Widened<typeof clusterEn> = {
  label: '클러스터',
};
