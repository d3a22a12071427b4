import type { Release } from '../kernel/release.ts';
import type { ConfigError } from './broker-conflicts.ts';
import { validateClass, validateClassList } from './client-classes.ts';
import type { ConfigDef, ConfigTexts } from './config-def.ts';
import { configTable, findConfig } from './config-tables.ts';
import { validateConfigValue } from './validate-config-value.ts';

type Library = 'producer' | 'consumer';

/**
 * Returns a client's configs as ConfigDef reads them, so that other code can compare texts. Values are trimmed, and
 * those whose case does not matter are in lower case.
 */
export function normalizeClientConfigs(configs: ConfigTexts): ConfigTexts {
  return Object.fromEntries(
    Object.entries(configs).map(([name, text]) => {
      const def = findConfig('producer', name, '4.4') ?? findConfig('consumer', name, '4.4');
      const ignoresCase = def?.type === 'BOOLEAN' || name === 'group.protocol';
      return [name, ignoresCase ? text.trim().toLowerCase() : text.trim()];
    }),
  );
}

/** Returns the elements of a list config. */
export function listElements(text: string): readonly string[] {
  return text.trim() === '' ? [] : text.split(',').map((element) => element.trim());
}

/** Returns the error for the first value that a client rejects whatever its other configs are, or null. */
export function validateClientValues(library: Library, configs: ConfigTexts, release: Release): ConfigError | null {
  for (const def of configTable(library, release)) {
    const text = configs[def.name];
    const error = text === undefined ? null : validateValue(def, text, release);
    if (error !== null) return error;
  }
  return null;
}

function validateValue(def: ConfigDef, text: string, release: Release): ConfigError | null {
  const { name, type } = def;
  if (type === 'CLASS') return validateClass(name, text, release);
  if (type === 'LIST') return validateList(name, listElements(text), release);
  const reason = name.startsWith('share.') ? invalidShareMode(def, text.trim()) : validateConfigValue(def, text);
  return reason === null ? null : { name, reason };
}

function validateList(name: string, elements: readonly string[], release: Release): ConfigError | null {
  // In Kafka 4.4, every list of a client has a ValidList (KIP-1161).
  const hasValidator = release === '4.4';
  if (hasValidator && elements.includes(''))
    return { name, reason: `Configuration '${name}' values must not be empty.` };
  if (name === 'bootstrap.servers') {
    if (hasValidator && elements.length === 0)
      return { name, reason: `Configuration '${name}' must not be empty. Valid values include: any non-empty value` };
    return validateAddresses(elements.filter((address) => address !== ''));
  }
  // Only a classic consumer loads its assignors, so `consumerConflict` checks them.
  return name === 'partition.assignment.strategy' ? null : validateClassList(name, elements, release);
}

/** Checks the form of the bootstrap addresses (ClientUtils.parseAndValidateAddresses). Their hosts are not resolved. */
function validateAddresses(addresses: readonly string[]): ConfigError | null {
  const name = 'bootstrap.servers';
  for (const address of addresses) {
    const port = /^(?:[\w%.-]*:\/\/)?\[?[\w%.:-]*]?:(\d+)$/.exec(address)?.[1];
    if (port === undefined) return { name, reason: `Invalid url in ${name}: ${address}` };
    if (Number(port) > 65_535) return { name, reason: `Invalid port in ${name}: ${address}` };
  }
  return addresses.length === 0 ? { name, reason: `No resolvable bootstrap urls given in ${name}` } : null;
}

/** Returns the error of ShareAcknowledgementMode.Validator or ShareAcquireMode.Validator, or null. */
function invalidShareMode({ name, valid }: ConfigDef, text: string): string | null {
  const modes = listElements(valid?.slice(1, -1) ?? '');
  const isValid = modes.includes(name === 'share.acquire.mode' ? text.toLowerCase() : text);
  const reason = `Invalid value \`${text}\` for configuration ${name}. The value must either be '${modes.join("' or '")}'.`;
  return isValid ? null : `Invalid value ${text} for configuration ${name}: ${reason}`;
}
