import { printResponse, type ToolRun } from './tool.ts';
import { UsageError, type ToolOptions } from './tool-options.ts';
import {
  METADATA_VERSIONS,
  metadataVersionLevel,
  metadataVersionName,
} from '../../engine/protocol/metadata-versions.ts';
import { duplicatesOf } from '../../engine/kernel/duplicates.ts';

const METADATA_VERSION = 'metadata.version';
const ELR_VERSION = 'eligible.leader.replicas.version';
/** The level of `metadata.version` that added the ELR to the partition records. */
const ELR_METADATA_LEVEL = 23;
const MAX_LEVEL = 32_767;

/** For each feature, the `metadata.version` from which a new cluster has level 1, level 2 and so on (Feature). */
const DEFAULT_FROM: Readonly<Record<string, readonly number[]>> = {
  'kraft.version': [21],
  'transaction.version': [24, 24],
  'group.version': [22],
  [ELR_VERSION]: [26],
  'share.version': [28, 31],
  'streams.version': [29],
};

type Levels = readonly (readonly [name: string, level: number])[];

/** Implements kafka-features.sh (FeatureCommand). */
export function* kafkaFeatures(options: ToolOptions): ToolRun {
  const { subcommand } = options;
  if (subcommand === 'describe') return yield* printResponse({ type: 'describeFeatures' });
  if (subcommand === 'feature-dependencies') return options.all('feature').map(parseLevel).flatMap(dependencyLines);
  if (subcommand !== 'version-mapping') return yield* update(options);
  const release = options.one('release-version') ?? METADATA_VERSIONS.at(-1) ?? '';
  return levelsOfRelease(release).map(
    ([name, level]) => `${name}=${level}${name === METADATA_VERSION ? ` (${release})` : ''}`,
  );
}

function* update(options: ToolOptions): ToolRun {
  const verb = options.subcommand;
  const levels = requestedLevels(options).toSorted(([a], [b]) => (a < b ? -1 : 1));
  if (levels.length === 0) throw new UsageError(`You must specify at least one feature to ${verb}`);
  const [duplicate] = duplicatesOf(levels.map(([name]) => name));
  if (duplicate !== undefined) throw new UsageError(`Feature ${duplicate} was specified more than once.`);
  const validateOnly = options.has('dry-run');
  const downgrade = verb === 'upgrade' ? {} : ({ downgrade: options.has('unsafe') ? 'unsafe' : 'safe' } as const);
  const response = yield { type: 'updateFeatures', levels: Object.fromEntries(levels), ...downgrade, validateOnly };
  const target = (level: number): string => (verb === 'disable' ? '' : ` to ${level}`);
  if (response.ok)
    return levels.map(([name, level]) => `${name} ${validateOnly ? 'can be' : 'was'} ${verb}d${target(level)}.`);
  return [
    ...levels.map(
      ([name, level]) => `${validateOnly ? 'Can' : 'Could'} not ${verb} ${name}${target(level)}. ${response.message}`,
    ),
    `${levels.length} out of ${levels.length} operation(s) failed.`,
  ];
}

function requestedLevels(options: ToolOptions): Levels {
  const [features, release] = [options.all('feature'), options.one('release-version')];
  if (options.subcommand === 'disable') return features.map((name) => [name, 0]);
  if (release === null) return features.map(parseLevel);
  if (features.length > 0) throw new UsageError('Can not specify `release-version` with other feature flags.');
  return levelsOfRelease(release).filter(([, level]) => level > 0 || options.subcommand === 'downgrade');
}

function levelsOfRelease(release: string): Levels {
  const metadata = metadataVersionLevel(release);
  if (metadata === null)
    throw new UsageError(
      `Unknown metadata.version '${release}'. Supported metadata.version are: ${METADATA_VERSIONS.join(', ')}`,
    );
  return [
    [METADATA_VERSION, metadata],
    ...Object.entries(DEFAULT_FROM).map(
      ([name, from]) => [name, from.filter((level) => level <= metadata).length] as const,
    ),
  ];
}

function parseLevel(text: string): Levels[number] {
  const [, name, digits = ''] = /^([^=]*)=(.*)$/.exec(text) ?? [];
  if (name === undefined) throw new UsageError(`Can't parse feature=level string ${text}: equals sign not found.`);
  if (!/^\s*\d+\s*$/.test(digits) || Number(digits) > MAX_LEVEL)
    throw new UsageError(`Can't parse feature=level string ${text}: unable to parse ${digits} as a short.`);
  return [name.trim(), Number(digits)];
}

function dependencyLines([name, level]: Levels[number]): readonly string[] {
  if (name === METADATA_VERSION) {
    const version = metadataVersionName(level);
    if (version === null) throw new UsageError(`Unknown metadata.version ${level}`);
    return [`${name}=${level} (${version}) has no dependencies.`];
  }
  if (!Object.hasOwn(DEFAULT_FROM, name)) throw new UsageError(`Unknown feature: ${name}`);
  if (level > (DEFAULT_FROM[name]?.length ?? 0)) throw new UsageError(`No feature:${name} with feature level ${level}`);
  if (name !== ELR_VERSION || level === 0) return [`${name}=${level} has no dependencies.`];
  return [
    `${name}=${level} requires:`,
    `    ${METADATA_VERSION}=${ELR_METADATA_LEVEL} (${metadataVersionName(ELR_METADATA_LEVEL)})`,
  ];
}
