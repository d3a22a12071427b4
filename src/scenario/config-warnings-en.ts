import type { ConfigOwner } from '../engine/configs/config-tables.ts';
import type { Release } from '../engine/kernel/release.ts';

export type WarnedOwner = ConfigOwner | 'group';

interface UnknownConfig {
  readonly owner: WarnedOwner;
  readonly shown: string;
  readonly release: Release;
  readonly isRejected: boolean;
  readonly meant: string | undefined;
}

/** The warnings about configs that have no effect. */
export const configWarningsEn = {
  unknown: ({ owner, shown, release, isRejected, meant }: UnknownConfig) =>
    `Warning: ${shown} is not a ${owner} config of Kafka ${release}, so it ${isRejected ? 'is rejected' : 'has no effect'}.${meant === undefined ? '' : ` Did you mean ${meant}?`}`,
  noEffect: (owner: WarnedOwner, name: string) => `Warning: the ${owner} config ${name} has no effect in Highwater.`,
};
