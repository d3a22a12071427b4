import { isThrottle } from '../../engine/configs/broker-sources.ts';
import type { ConfigDef, ConfigTexts } from '../../engine/configs/config-def.ts';
import { findConfig } from '../../engine/configs/config-tables.ts';
import { validateConfigValue } from '../../engine/configs/validate-config-value.ts';
import { isSupportedConfig } from '../../engine/configs/supported-configs.ts';
import { LIMITS } from '../../engine/kernel/limits.ts';
import type { Release } from '../../engine/kernel/release.ts';
import { validateProgramConfigs } from '../../engine/world/validate-config.ts';
import { NOTES } from './config-notes.ts';
import type { SettingOwner } from './declared-cluster.ts';
import type { AddNote } from './import-notes.ts';
import { UNSET } from './variables.ts';

export const INTERNAL_TOPIC_CONFIGS = [
  'offsets.topic.replication.factor',
  'transaction.state.log.replication.factor',
  'transaction.state.log.min.isr',
];

/** Matches the configs that the cluster's layout or a client's group replaces. */
export const LAYOUT_CONFIG =
  /^(?:(?:broker|node|group)\.id|broker\.rack|process\.roles|zookeeper\.connect|controller\.quorum\.voters|log\.dir|(?:advertised\.)?listeners|listener\.security\.protocol\.map|.*listener\.names?|.*bootstrap\.servers)$/;
const SECURITY_NAME = /passw|secret|token|credential|jaas|sasl|ssl|security|auth|user|[._]key$/i;
const SECRET_VALUE = /(?:password|secret|token)\w*\s*[=:]|LoginModule|-----BEGIN/i;
const NO_VALUE = ['', 'null', '~'];
/** Matches the configs whose value only has to differ between clients. */
const IDENTITY_CONFIG = /^(?:transactional\.id|group\.instance\.id|client\.rack)$/;
const OWN_CLASS = /(?:^|,)\s*(?!org\.apache\.kafka\.)(?:[a-z]\w*\.)+[A-Z]/;
const CONFIG_NAME = /^[a-z]+(?:\.[a-z][a-z\d]{0,19})+$/;

export interface ConfigContext {
  readonly release: Release;
  readonly note: AddNote;
}

/** Returns whether a setting is about security, or its value holds a credential. */
export function isSecret(name: string, value: string): boolean {
  return SECURITY_NAME.test(name) || SECRET_VALUE.test(value);
}

/** Returns whether a value can be checked here, and Kafka's message about it shown. A class may be on the class path. */
export function isCheckable(definition: ConfigDef | undefined, value: string): definition is ConfigDef {
  if (definition === undefined || definition.type === 'CLASS' || LAYOUT_CONFIG.test(definition.name)) return false;
  return (
    !NO_VALUE.includes(value) && !value.includes(UNSET) && !isSecret(definition.name, value) && !OWN_CLASS.test(value)
  );
}

/**
 * Returns the configs that affect the simulation, and notes the others. No credential has an effect, so this allowlist
 * keeps secrets out whatever they are called. A client keeps its invalid configs, and fails with them in the run.
 */
export function importedConfigs(owner: SettingOwner, stated: ConfigTexts, context: ConfigContext): ConfigTexts {
  const { release, note } = context;
  const configs = new Map<string, string>();
  const [ignored, misplaced]: [string[], string[]] = [[], []];
  for (const [name, value] of Object.entries(stated)) {
    if (NO_VALUE.includes(value) || LAYOUT_CONFIG.test(name) || (name === 'log.dirs' && !value.includes(','))) continue;
    const definition = findConfig(owner, name, release);
    const hasEffect =
      isSupportedConfig(owner, name, release) ||
      (owner === 'broker'
        ? isThrottle(name) && /^\d+$/.test(value)
        : isCheckable(definition, value) && validateConfigValue(definition, value) !== null);
    if (isSecret(name, value)) note(NOTES.security());
    else if (!hasEffect && isMisplaced(owner, name)) misplaced.push(name);
    else if (!hasEffect) ignored.push(CONFIG_NAME.test(name) ? name : '…');
    else if (value.includes(UNSET) && !IDENTITY_CONFIG.test(name)) note(NOTES.unset(name));
    else if (/\.(?:class|strategy)$/.test(name) && OWN_CLASS.test(value)) note(NOTES.classAssumed(name));
    else {
      if (value.includes(UNSET)) note(NOTES.identityAssumed(name));
      configs.set(name, value.replaceAll(UNSET, 'x').slice(0, LIMITS.textChars));
    }
  }
  if (ignored.length > 0) note(NOTES.noEffect(owner, ignored));
  if (misplaced.length > 0) note(NOTES.wrongOwner(owner, misplaced));
  if (owner === 'broker') removeInvalid(configs, context);
  if (configs.size > 0)
    note(
      NOTES.configs(
        owner,
        [...configs].map((entry) => entry.join('=')),
      ),
    );
  return Object.fromEntries(configs);
}

/** Returns whether a config has an effect only on another program. Frameworks hand their common configs to both clients. */
function isMisplaced(owner: SettingOwner, name: string): boolean {
  if ((findConfig(owner, name, '4.4') ?? findConfig(owner, name)) !== undefined) return false;
  return (['broker', 'producer', 'topic'] as const).some((other) => isSupportedConfig(other, name, '4.4'));
}

/** A scenario needs servers that start. `checkStart` reports that the real ones would not. */
function removeInvalid(configs: Map<string, string>, { release, note }: ConfigContext): void {
  for (;;) {
    const error = validateProgramConfigs('broker', Object.fromEntries(configs), {}, release);
    const name = [error?.name, ...(error?.reason.split(' ') ?? [])].find((one = '') => configs.has(one));
    if (error === null || name === undefined) return;
    configs.delete(name);
    note(NOTES.invalid('broker', name, error.reason));
  }
}
