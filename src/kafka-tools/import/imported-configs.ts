import { isThrottle } from '../../engine/configs/broker-sources.ts';
import type { ConfigTexts } from '../../engine/configs/config-def.ts';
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
const CONFIG_NAME = /^[a-z]+(?:\.[a-z][a-z\d]{0,19})+$/;

export interface ConfigContext {
  readonly release: Release;
  readonly note: AddNote;
}

/** Returns whether a setting is about security, or its value holds a credential. */
export function isSecret(name: string, value: string): boolean {
  return SECURITY_NAME.test(name) || SECRET_VALUE.test(value);
}

/**
 * Returns the valid configs that affect the simulation, and notes the others. No credential has an effect, so this
 * allowlist keeps secrets out whatever they are called. The notes quote no value of any other config.
 */
export function importedConfigs(
  owner: SettingOwner,
  stated: ConfigTexts,
  { release, note }: ConfigContext,
): ConfigTexts {
  const configs = new Map<string, string>();
  const ignored: string[] = [];
  for (const [name, value] of Object.entries(stated)) {
    if (['', 'null', '~'].includes(value) || LAYOUT_CONFIG.test(name) || (name === 'log.dirs' && !value.includes(',')))
      continue;
    if (isSecret(name, value)) note(NOTES.security());
    else if (!isSupportedConfig(owner, name, release) && !(isThrottle(name) && /^\d+$/.test(value)))
      ignored.push(CONFIG_NAME.test(name) ? name : '…');
    else if (value.includes(UNSET)) note(NOTES.unset(name));
    else configs.set(name, value.slice(0, LIMITS.textChars));
  }
  if (ignored.length > 0) note(NOTES.noEffect(owner, ignored));
  for (;;) {
    const error = validateProgramConfigs(owner, Object.fromEntries(configs), {}, release);
    if (error === null) break;
    // Dropping a weak `acks` instead would make the producer look safer than the input says.
    const suspects = [
      ...(error.reason.includes('idempoten') ? ['enable.idempotence'] : []),
      error.name,
      ...error.reason.split(' '),
    ];
    const name = suspects.find((one) => configs.has(one));
    if (name === undefined) break;
    configs.delete(name);
    note(NOTES.invalid(owner, name, error.reason));
  }
  if (configs.size > 0)
    note(
      NOTES.configs(
        owner,
        [...configs].map((entry) => entry.join('=')),
      ),
    );
  return Object.fromEntries(configs);
}
