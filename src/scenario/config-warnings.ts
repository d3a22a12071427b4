import {
  BROKER_RESOURCE,
  GROUP_RESOURCE,
  TOPIC_RESOURCE,
  alterationsOf,
} from '../engine/broker/configs/alter-configs.ts';
import { configTable, findConfig } from '../engine/configs/config-tables.ts';
import { isSupportedConfig, topicConfigOf } from '../engine/configs/supported-configs.ts';
import { distinctBy } from '../engine/kernel/duplicates.ts';
import type { Release } from '../engine/kernel/release.ts';
import type { RequestFrame } from '../engine/protocol/wire.ts';
import type { Command } from '../engine/world/command.ts';
import { addsClient, clientsOf, kafkaClientsOf } from '../engine/world/client-kinds.ts';
import { releaseOfMode } from '../engine/world/scenario-features.ts';
import type { Scenario } from '../engine/world/scenario.ts';
import { GROUP_CONFIGS, isIgnoredGroupConfig } from '../engine/configs/group-configs.ts';
import { type LocalizedText, catalog, localize } from '../engine/kernel/language.ts';
import { type WarnedOwner, configWarningsEn } from './config-warnings-en.ts';
import { configWarningsKo } from './config-warnings-ko.ts';

/** The warning about one config that is accepted but has no effect. */
export type ConfigWarning = LocalizedText;

const WORDS = catalog({ en: configWarningsEn, ko: configWarningsKo });
const MAX_TYPO_EDITS = 2;
const MAX_SHOWN_CHARS = 100;

/** Returns the warnings for a scenario's cluster and commands, each once. */
export function scenarioWarnings({
  cluster,
  commands,
}: Pick<Scenario, 'cluster'> & {
  readonly commands: readonly { readonly command: Command }[];
}): readonly ConfigWarning[] {
  const release = releaseOfMode(cluster.mode);
  const warnings = [
    ...warningsFor('broker', namesSetBy(cluster.brokerConfigs), release),
    ...cluster.topics.flatMap(({ configs }) => warningsFor('topic', namesSetBy(configs), release)),
    ...[...clientsOf(cluster), ...commands.map(({ command }) => command)].flatMap((one) =>
      commandWarnings(one, release),
    ),
  ];
  return distinctBy(warnings, ({ en }) => en);
}

/** Returns the warnings for the configs that a command sets. */
export function commandWarnings(command: Command, release: Release): readonly ConfigWarning[] {
  if (addsClient(command))
    return kafkaClientsOf(command).flatMap(({ library, configs }) =>
      warningsFor(library, namesSetBy(configs), release),
    );
  if (command.type === 'createTopic') return warningsFor('topic', namesSetBy(command.configs), release);
  if (command.type === 'alterProducer') return warningsFor('producer', namesSetBy(command.configs), release);
  if (command.type === 'alterConsumer') return warningsFor('consumer', namesSetBy(command.configs), release);
  if (command.type !== 'alterConfig') return [];
  const names = namesSetBy({ ...command.set, ...command.append, ...command.subtract });
  if (command.group !== undefined) return warningsFor('group', names, release);
  return warningsFor(command.topic === undefined ? 'broker' : 'topic', names, release);
}

/** Returns the warnings for the configs that a real client's request sets. */
export function requestWarnings(frame: RequestFrame, release: Release): readonly ConfigWarning[] {
  if (frame.api === 'CreateTopics')
    return warningsFor(
      'topic',
      frame.body.topics.flatMap(({ configs }) => configs.map(({ name }) => name)),
      release,
    );
  if (frame.api !== 'AlterConfigs' && frame.api !== 'IncrementalAlterConfigs') return [];
  return alterationsOf(frame).flatMap(({ resourceType, operations }) => {
    const names = operations.filter(({ value }) => value !== null).map(({ name }) => name);
    if (resourceType === GROUP_RESOURCE) return warningsFor('group', names, release);
    if (resourceType === TOPIC_RESOURCE) return warningsFor('topic', names, release);
    return resourceType === BROKER_RESOURCE ? warningsFor('broker', names, release) : [];
  });
}

function namesSetBy(configs: Readonly<Record<string, string | null>> = {}): readonly string[] {
  return Object.keys(configs).filter((name) => configs[name] !== null);
}

function warningsFor(owner: WarnedOwner, names: readonly string[], release: Release): readonly ConfigWarning[] {
  return names.flatMap((name) => {
    // This names the consumer's group. It is not listed as supported, because it is not a setting to tune.
    if (owner === 'consumer' && name === 'group.id') return [];
    if (definitionsOf(owner, release).some((def) => def.name === name)) {
      const isIgnored = owner === 'group' ? isIgnoredGroupConfig(name) : !isSupportedConfig(owner, name, release);
      return isIgnored ? noEffectWarning(owner, name) : [];
    }
    const shown = name.slice(0, MAX_SHOWN_CHARS).replaceAll(/\p{C}/gu, '?');
    const meant = intendedName(owner, shown, release);
    // Kafka rejects such a name with its own error, so only a suggestion adds anything.
    const isRejected = owner === 'topic' || owner === 'group';
    if (isRejected && meant === undefined) return [];
    return localize(WORDS, (words) => words.unknown({ owner, shown, release, isRejected, meant }));
  });
}

function definitionsOf(owner: WarnedOwner, release: Release): readonly { readonly name: string }[] {
  return owner === 'group' ? GROUP_CONFIGS : configTable(owner, release);
}

function noEffectWarning(owner: WarnedOwner, name: string): ConfigWarning {
  return localize(WORDS, (words) => words.noEffect(owner, name));
}

/** Returns the owner's own name for another owner's config, or else the config with the closest spelling, if one is close. */
export function intendedName(owner: WarnedOwner, name: string, release: Release): string | undefined {
  const dotted = name
    .replace(/^KAFKA_(CFG_)?/, '')
    .toLowerCase()
    .replaceAll(/[_-]/g, '.');
  const synonym = synonymFor(owner, dotted, release);
  if (synonym !== undefined) return synonym;
  for (let edits = 0; edits <= MAX_TYPO_EDITS; edits++) {
    const close = definitionsOf(owner, release).find((def) => isWithinEdits(dotted, def.name, edits));
    if (close !== undefined) return close.name;
  }
  return undefined;
}

function synonymFor(owner: WarnedOwner, name: string, release: Release): string | undefined {
  if (owner === 'broker') return findConfig('topic', name, release)?.synonyms?.[0]?.name;
  if (owner === 'topic') return topicConfigOf(name) ?? undefined;
  return owner === 'group'
    ? GROUP_CONFIGS.find((def) => def.brokerName === name || def.name === `consumer.${name}`)?.name
    : undefined;
}

/** Returns whether the Levenshtein distance of two texts is at most `edits`. */
function isWithinEdits(a: string, b: string, edits: number): boolean {
  if (Math.abs(a.length - b.length) > edits) return false;
  if (a === b) return true;
  let i = 0;
  while (a[i] === b[i]) i += 1;
  return (
    isWithinEdits(a.slice(i + 1), b.slice(i + 1), edits - 1) ||
    isWithinEdits(a.slice(i + 1), b.slice(i), edits - 1) ||
    isWithinEdits(a.slice(i), b.slice(i + 1), edits - 1)
  );
}
