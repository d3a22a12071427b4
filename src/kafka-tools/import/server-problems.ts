import { brokerConflict, validateConfigValues } from '../../engine/configs/broker-conflicts.ts';
import type { ConfigTexts } from '../../engine/configs/config-def.ts';
import { configTable, findConfig, minimalServerConfigs } from '../../engine/configs/config-tables.ts';
import { inOneLanguage, type LocalizedText } from '../../engine/kernel/language.ts';
import type { Release } from '../../engine/kernel/release.ts';
import { NOTES, REASONS } from './config-notes.ts';
import { nodeIdOf, rolesOf, votersOf, type DeclaredCluster } from './declared-cluster.ts';
import type { ImportNote } from './import-notes.ts';
import { isCheckable } from './imported-configs.ts';
import { UNSET } from './variables.ts';

/** These configs decide which servers there are, so they cannot be left to a variable without a value. */
const SHAPE_CONFIGS = ['process.roles', 'controller.quorum.voters', 'zookeeper.connect'];

/** Returns the stated configs with which a server of this release would not start, whether or not they are simulated. */
export function serverProblems({ nodes, serverConfigs }: DeclaredCluster, release: Release): readonly ImportNote[] {
  const stated = nodes.flatMap(({ origin, configs }) => (origin === undefined ? [] : [{ name: origin, configs }]));
  const shared = invalidValue(serverConfigs, release);
  const unset = SHAPE_CONFIGS.filter((name) =>
    stated.some(({ configs }) => (name === 'process.roles' ? configs[name]?.includes(UNSET) : configs[name] === UNSET)),
  );
  return [
    ...unset.map(NOTES.unset),
    ...(shared === null ? [] : [NOTES.invalidServer([], shared)]),
    ...startFailures(
      stated.map(({ name, configs }) => ({ name, reason: invalidValue(configs, release) ?? roleConflict(configs) })),
    ),
  ];
}

/** Returns one note for each reason, with the servers that it stops. */
export function startFailures(
  servers: readonly { readonly name: string; readonly reason: LocalizedText | null }[],
): readonly ImportNote[] {
  const reasons = new Map(servers.flatMap(({ reason }) => (reason === null ? [] : [[reason.en, reason] as const])));
  return Array.from(reasons, ([text, reason]) =>
    NOTES.invalidServer(
      servers.filter((one) => one.reason?.en === text && one.name !== '').map(({ name }) => name),
      reason,
    ),
  );
}

function invalidValue(stated: ConfigTexts, release: Release): LocalizedText | null {
  const configs = Object.fromEntries(
    Object.entries(stated).filter(([name, value]) => isCheckable(findConfig('broker', name, release), value)),
  );
  const error =
    validateConfigValues(configTable('broker', release), configs) ??
    brokerConflict({ ...configs, ...minimalServerConfigs(release) });
  return error === null ? null : inOneLanguage(error.reason.slice(0, 300).replace(/\.?$/, '.'));
}

/** Follows KafkaConfig.validateValues. */
function roleConflict(configs: ConfigTexts): LocalizedText | null {
  const [id, voters] = [nodeIdOf(configs), votersOf(configs)];
  const brokerId = nodeIdOf({ 'broker.id': configs['broker.id'] ?? '' });
  if (id === null || !('process.roles' in configs) || configs['process.roles'].includes(UNSET)) return null;
  if (brokerId !== null && brokerId !== id) return REASONS.idsDiffer();
  if (voters.length === 0 || configs['controller.quorum.voters']?.includes(`${UNSET}@`) === true) return null;
  const isController = rolesOf(configs).includes('controller');
  if (isController === voters.includes(id)) return null;
  return isController ? REASONS.notAVoter() : REASONS.brokerIsVoter();
}
