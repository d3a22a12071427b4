import { alterationsOf, GROUP_RESOURCE } from '../../engine/broker/configs/alter-configs.ts';
import type { ConfigTexts } from '../../engine/configs/config-def.ts';
import { minimalServerConfigs } from '../../engine/configs/config-tables.ts';
import { numberConfig } from '../../engine/configs/effective-configs.ts';
import { GROUP_CONFIGS, validateGroupConfigs } from '../../engine/configs/group-configs.ts';
import type { RequestFrame } from '../../engine/protocol/wire.ts';
import { releaseOfMode } from '../../engine/world/scenario-features.ts';
import type { ServedRun } from '../run/served-run.ts';

const MIN_SESSION = 'group.min.session.timeout.ms';
/** The operation of IncrementalAlterConfigs that sets a value. */
const SET = 0;

/**
 * Warns, once for each value, about the settings that the brokers accept only because of the timing profile. It checks
 * the brokers' own configs and the run's commands itself, and returns the function that checks a real client's request.
 */
export function lenientSettingsCheck(run: ServedRun, log: (line: string) => void): (request: RequestFrame) => void {
  const { profile } = run.world;
  const { mode, brokerConfigs } = run.scenario.cluster;
  const strict = { ...minimalServerConfigs(releaseOfMode(mode)), ...brokerConfigs };
  const lenient = { ...profile.brokerConfigs, ...strict };
  const reported = new Set<string>();
  const warn = ({ owner, setting, rejection }: Record<'owner' | 'setting' | 'rejection', string>): void => {
    if (!reported.has(setting))
      log(
        `Warning: ${owner} has ${setting}. The ${profile.name} timing accepts that, but a default Kafka rejects ${rejection}`,
      );
    reported.add(setting);
  };
  const checkGroup = (owner: string, configs: ConfigTexts, prefix = ''): void => {
    if (mode !== 'kraft' || groupError(configs, lenient) !== null || groupError(configs, strict) === null) return;
    for (const [name, value] of Object.entries(configs)) {
      const error = groupError({ [name]: value }, strict);
      if (error !== null)
        warn({ owner, setting: `${prefix}${name}=${value.trim()}`, rejection: `it: ${prefix}${error}` });
    }
  };
  checkGroup('each broker', groupDefaultsIn(brokerConfigs), 'group.');
  run.subscribe({
    command: ({ command }) => {
      if (command.type === 'alterConfig' && command.group !== undefined)
        checkGroup(`the group ${JSON.stringify(command.group)}`, command.set ?? {});
    },
  });
  return (request) => {
    if (request.api === 'JoinGroup') {
      const { sessionTimeoutMs } = request.body;
      const minimumMs = numberConfig('broker', MIN_SESSION, strict);
      if (sessionTimeoutMs >= minimumMs || sessionTimeoutMs < numberConfig('broker', MIN_SESSION, lenient)) return;
      warn({
        owner: `the client ${JSON.stringify(request.clientId)}`,
        setting: `session.timeout.ms=${sessionTimeoutMs}`,
        rejection: `less than ${minimumMs} with INVALID_SESSION_TIMEOUT.`,
      });
    } else if (request.api === 'AlterConfigs' || request.api === 'IncrementalAlterConfigs')
      for (const { resourceType, resourceName, operations } of alterationsOf(request)) {
        if (resourceType !== GROUP_RESOURCE) continue;
        const set = operations
          .filter(({ operation }) => operation === SET)
          .map(({ name, value }) => [name, value ?? ''] as const);
        checkGroup(`the group ${JSON.stringify(resourceName)}`, Object.fromEntries(set));
      }
  };
}

function groupError(configs: ConfigTexts, staticConfigs: ConfigTexts): string | null {
  return validateGroupConfigs(configs, { staticConfigs, dynamicDefaultConfigs: {}, dynamicBrokerConfigs: {} });
}

/** Returns the group configs whose defaults the brokers' configs set. Kafka holds those to the same limits. */
function groupDefaultsIn(brokerConfigs: ConfigTexts): ConfigTexts {
  return Object.fromEntries(
    GROUP_CONFIGS.flatMap(({ name }) => {
      const value = brokerConfigs[`group.${name}`];
      return value === undefined ? [] : [[name, value]];
    }),
  );
}
