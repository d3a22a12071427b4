import type { ConfigTexts } from '../../engine/configs/config-def.ts';
import { findConfig } from '../../engine/configs/config-tables.ts';
import { isSupportedConfig } from '../../engine/configs/supported-configs.ts';
import type { ClusterMode } from '../../engine/world/scenario.ts';
import { NOTES } from './config-notes.ts';
import { rolesOf, statesConfigs, type DeclaredNode } from './declared-cluster.ts';
import type { AddNote } from './import-notes.ts';
import { LAYOUT_CONFIG } from './imported-configs.ts';
import { isBefore, type KafkaVersion } from './kafka-version.ts';
import type { Role } from './verdict-notes-en.ts';

/** In KRaft mode, only the controllers' value of these configs counts. */
const CONTROLLER_CONFIG = /^(?:broker\.session|unclean\.|auto\.leader|leader\.imbalance)/;
/** Both roles read these for their own work, and the controllers' work matters more. */
const QUORUM_CONFIG = /^(?:controller\.quorum|metadata\.)/;
const TOPIC_DEFAULTS = ['num.partitions', 'default.replication.factor'];
/** If servers of one role differ in these, no single value describes the cluster. */
const DECISIVE_CONFIG =
  /^(?:min\.insync\.replicas|(?:default|offsets\.topic)\.replication\.factor|\w+\.session\.timeout\.ms)$/;

export interface ServerConfigs {
  /** One value for each config, because the servers of a scenario share their static configs. */
  readonly configs: ConfigTexts;
  /** The defaults of a topic that an admin client creates. One that is created automatically gets those of `configs`. */
  readonly adminDefaults: ConfigTexts;
}

/** Takes each config from the role that reads it. */
export function configsByRole(
  nodes: readonly DeclaredNode[],
  { mode, version }: { readonly mode: ClusterMode; readonly version: KafkaVersion | undefined },
  note: AddNote,
): ServerConfigs {
  const described = nodes.filter(statesConfigs);
  const withRole = (role: Role): readonly DeclaredNode[] =>
    described.filter(({ configs }) => rolesOf(configs).includes(role));
  const [brokers, controllers] = [withRole('broker'), withRole('controller')];
  if (mode === 'kraft' && controllers.length === 0 && brokers.some(({ configs }) => 'process.roles' in configs))
    note(NOTES.controllerConfigsAssumed());
  const readers = {
    broker: brokers.length > 0 ? brokers : controllers,
    controller: controllers.length > 0 ? controllers : brokers,
  };
  // With ELR, a new cluster stores the controller's min ISR as the dynamic default, which overrides the brokers' files
  // (ActivationRecordsGenerator.recordsForEmptyLog).
  const readerOf = (name: string): Role =>
    CONTROLLER_CONFIG.test(name) || (name === 'min.insync.replicas' && !isBefore(version, [4, 1]))
      ? 'controller'
      : 'broker';
  const valueOn = (role: Role, name: string): string | undefined =>
    [
      ...readers[role].map(({ configs }) => configs[name]),
      ...readers[role].map(({ imageDefaults }) => imageDefaults?.[name]),
    ].find((value) => value !== undefined);
  const configs: Record<string, string> = {};
  const differing: string[] = [];
  for (const name of new Set(described.flatMap((node) => Object.keys({ ...node.imageDefaults, ...node.configs })))) {
    const role = QUORUM_CONFIG.test(name) ? 'controller' : readerOf(name);
    // Kafka 4.4 leaves an automatically created topic to the controller's default, unless the broker states its own.
    const isInherited = TOPIC_DEFAULTS.includes(name) && !isBefore(version, [4, 4]);
    const value = valueOn(role, name) ?? (isInherited ? valueOn('controller', name) : undefined);
    if (value !== undefined) configs[name] = value;
    if (LAYOUT_CONFIG.test(name) || !(isSupportedConfig('broker', name, '4.4') || isSupportedConfig('broker', name)))
      continue;
    const fallback = findConfig('broker', name, '4.4')?.defaultText ?? '';
    const effective = (text = fallback): unknown =>
      name === 'log.dirs' ? text.split(',').length : text.trim().toLowerCase();
    if (TOPIC_DEFAULTS.includes(name)) {
      if (effective(value) !== effective(valueOn('controller', name))) note(NOTES.topicDefaultDiffers(name));
    } else if (name !== 'log.dirs' && !QUORUM_CONFIG.test(name)) {
      const ignored = described.filter((node) => !readers[role].includes(node) && name in node.configs);
      if (value === undefined) note(NOTES.wrongRole(name, role));
      // A controller's file often keeps the sample's values for brokers, which mislead nobody.
      else if (role === 'controller' && ignored.some((node) => effective(node.configs[name]) !== effective(value)))
        note(NOTES.rolesDiffer(name));
    }
    const group = readers[role];
    if (new Set(group.map((node) => effective(node.configs[name] ?? node.imageDefaults?.[name]))).size <= 1) continue;
    if (DECISIVE_CONFIG.test(name))
      note(
        NOTES.nodesDisagree(
          name,
          group.map(({ origin, id }) => origin || String(id)),
        ),
      );
    differing.push(name);
  }
  const implied = Object.keys(configs).filter((name) => !described.some((node) => name in node.configs));
  if (implied.length > 0) note(NOTES.imageDefaults(implied));
  if (differing.length > 0) note(NOTES.valuesDiffer(differing));
  const adminDefaults = TOPIC_DEFAULTS.flatMap((name) => {
    const value = valueOn('controller', name);
    return value === undefined ? [] : [[name, value] as const];
  });
  return { configs, adminDefaults: Object.fromEntries(adminDefaults) };
}
