import { parseDouble } from '../../engine/configs/config-def.ts';
import type { Release } from '../../engine/kernel/release.ts';
import {
  isUnsupportedQuotaKey,
  QUOTA_KEYS,
  quotaKindOf,
  unsupportedQuotaMessage,
} from '../../engine/metadata/client-quotas.ts';
import { expectResult, expectSuccess, type ToolStep } from './tool.ts';
import { UsageError } from './tool-options.ts';

/** What `--add-config` and `--delete-config` ask for. */
export interface ConfigChanges {
  readonly set: Readonly<Record<string, string>>;
  readonly remove: readonly string[];
}

/** Prints the quotas of one client id, the default ones with null, or all if it is undefined (describeQuotaConfigs). */
export function* describeQuotas(clientId: string | null | undefined): ToolStep<readonly string[]> {
  const text = expectSuccess(yield { type: 'describeClientQuotas', ...(clientId === undefined ? {} : { clientId }) });
  return text === '' ? [] : text.split('\n');
}

/** Changes the quotas of a client id, or with null the default ones (ConfigCommand.alterQuotaConfigs). */
export function* alterQuotas(
  clientId: string | null,
  { set, remove }: ConfigChanges,
  release: Release,
): ToolStep<readonly string[]> {
  requireQuotaKeys('added', Object.keys(set), release);
  requireQuotaKeys('deleted', remove, release);
  const unsupported = Object.keys(set).find(isUnsupportedQuotaKey);
  if (unsupported !== undefined) throw new UsageError(unsupportedQuotaMessage(unsupported));
  const [present] = expectResult('clientQuotas', yield { type: 'describeClientQuotas', clientId }).quotas;
  const invalid = remove.filter((key) => present?.values[key] === undefined);
  if (invalid.length > 0) throw new UsageError(`Invalid config(s): ${invalid.join(',')}`);
  const rateOf = (key: string): number | null | undefined => (remove.includes(key) ? null : parseRate(key, set[key]));
  const [producerByteRate, consumerByteRate] = [rateOf(QUOTA_KEYS.produce), rateOf(QUOTA_KEYS.fetch)];
  const response = yield {
    type: 'alterClientQuotas',
    clientId,
    ...(producerByteRate === undefined ? {} : { producerByteRate }),
    ...(consumerByteRate === undefined ? {} : { consumerByteRate }),
  };
  return [expectSuccess(response)];
}

function requireQuotaKeys(verb: 'added' | 'deleted', keys: readonly string[], release: Release): void {
  const unknown = keys.filter((key) => quotaKindOf(key) === undefined && !isUnsupportedQuotaKey(key));
  if (unknown.length === 0) return;
  // The tool of Kafka 3.9 prints its Scala collections.
  const names =
    release === '4.4' ? unknown.join(',') : `${verb === 'added' ? 'Set' : 'ArrayBuffer'}(${unknown.join(', ')})`;
  throw new UsageError(
    `Only quota configs can be ${verb} for 'clients' using --bootstrap-server. Unexpected config names: ${names}`,
  );
}

function parseRate(key: string, text: string | undefined): number | undefined {
  const rate = text === undefined ? undefined : parseDouble(text);
  if (rate === null) throw new UsageError(`Cannot parse quota configuration value for ${key}: ${text}`);
  return rate;
}
