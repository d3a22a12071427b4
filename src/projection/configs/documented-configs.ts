import { configTable, type ConfigOwner } from '../../engine/configs/config-tables.ts';
import { GROUP_CONFIGS } from '../../engine/configs/group-configs.ts';

export interface DocumentedConfig {
  readonly owner: ConfigOwner | 'group';
  readonly name: string;
  readonly defaultText: string | null;
}

/** Returns the configs that Kafka 4.4 documents, with their defaults. */
export function documentedConfigs(): readonly DocumentedConfig[] {
  return (['producer', 'consumer', 'topic', 'group', 'broker'] as const).flatMap((owner) =>
    (owner === 'group' ? GROUP_CONFIGS : configTable(owner, '4.4'))
      .filter(({ internal }) => internal !== true)
      .map(({ name, defaultText }) => ({ owner, name, defaultText })),
  );
}
