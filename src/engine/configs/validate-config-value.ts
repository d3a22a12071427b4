import { invalidValue, parseConfigValue, printConfigValue, type ConfigDef, type ConfigValue } from './config-def.ts';

/** Returns the ConfigException message for an invalid value, or null if it is valid. */
export function validateConfigValue(def: ConfigDef, text: string): string | null {
  const parsed = parseConfigValue(def.name, def.type, text);
  if (!parsed.ok) return parsed.message;
  const { valid, type } = def;
  if (valid === null) return null;
  const range = RANGE.exec(valid);
  if (range !== null) return outOfRange(def, parsed.value, { min: range[1] ?? '', max: range[2] });
  // ValidList checks each element with ValidString, so the error names the element.
  const words = CHOICES.exec(valid);
  if (words !== null)
    return invalidChoice(def, parsed.value, { words: words[2] ?? '', anyCase: words[1] !== undefined });
  const reason = CUSTOM_VALIDATORS[valid]?.(parsed.value, def.name) ?? null;
  return reason === null ? null : invalidValue(def.name, printConfigValue(parsed.value, type), reason);
}

/** Matches ranges such as `[1,...]` and `[0,...,1]`. */
const RANGE = /^\[(-?[\d.]+?),\.\.\.(?:,([\d.]+))?\]$/;
/** Matches choices such as `[compact, delete]` and `(case insensitive) [CONSUMER, CLASSIC]`. */
const CHOICES = /^(\(case insensitive\) )?\[([\w.-]+(?:, [\w.-]+)*)\]$/;
/** Identifies the list of inter-broker protocol versions, which also accepts short forms. */
const FIRST_VERSION = '0.8.0, ';

function outOfRange(
  def: ConfigDef,
  value: ConfigValue,
  range: { readonly min: string; readonly max: string | undefined },
): string | null {
  const { min, max } = range;
  const printed = printConfigValue(value, def.type);
  if (Number(value) < Number(min)) return invalidValue(def.name, printed, `Value must be at least ${min}`);
  return max !== undefined && Number(value) > Number(max)
    ? invalidValue(def.name, printed, `Value must be no more than ${max}`)
    : null;
}

function invalidChoice(
  def: ConfigDef,
  value: ConfigValue,
  choice: { readonly words: string; readonly anyCase: boolean },
): string | null {
  const allowed = choice.words.split(', ');
  if (choice.words.startsWith(FIRST_VERSION))
    return isVersion(String(value), allowed) ? null : wrongVersion(def, String(value));
  for (const element of typeof value === 'object' ? value : [String(value)]) {
    if (allowed.includes(choice.anyCase ? element.toUpperCase() : element)) continue;
    return invalidValue(
      def.name,
      element,
      `String must be one of${choice.anyCase ? ' (case insensitive)' : ''}: ${choice.words}`,
    );
  }
  return null;
}

/**
 * Returns whether `text` names a version. Both `2.8` and `2.8.1` mean the latest 2.8 version
 * (MetadataVersion.fromVersionString).
 */
function isVersion(text: string, versions: readonly string[]): boolean {
  const segments = text.split('.');
  const significant = text.startsWith('0.') ? 3 : 2;
  const release = segments.length > significant ? segments.slice(0, significant).join('.') : text;
  return versions.some((version) => version === release || version.startsWith(`${release}-IV`));
}

function wrongVersion(def: ConfigDef, text: string): string {
  return invalidValue(def.name, text, `Version ${text} is not a valid version`);
}

type CustomValidator = (value: ConfigValue, name: string) => string | null;

/** Kafka's custom validators, keyed by their descriptions. */
const CUSTOM_VALIDATORS: Readonly<Record<string, CustomValidator>> = {
  '[1,...,9] or -1': (value) =>
    value === -1 || (Number(value) >= 1 && Number(value) <= 9) ? null : 'Value must be between 1 and 9 or equal to -1',
  '[partitionId]:[brokerId],[partitionId]:[brokerId],...': (value, name) => {
    const words = typeof value === 'object' ? value.map((word) => word.trim()) : [];
    const valid = words.join('') === '*' || words.every((word) => /^(\d+:\d+)?$/.test(word));
    return valid
      ? null
      : `${name} must be the literal '*' or a list of replicas in the following format: [partitionId]:[brokerId],[partitionId]:[brokerId],...`;
  },
  '[latest, earliest, none, by_duration:PnDTnHnMn.nS]': (value, name) =>
    ['latest', 'earliest', 'none'].includes(String(value)) || resetDurationMs(String(value)) !== null
      ? null
      : `Invalid value \`${String(value)}\` for configuration ${name}. The value must be either 'earliest', 'latest', 'none' or of the format 'by_duration:<PnDTnHnMn.nS.>'.`,
  '[latest, earliest, by_duration:PnDTnHnMn.nS]': (value, name) =>
    ['latest', 'earliest'].includes(String(value)) || resetDurationMs(String(value)) !== null
      ? null
      : `Invalid value \`${String(value)}\` for configuration ${name}. The value must be either 'earliest', 'latest' or of the format 'by_duration:<PnDTnHnMn.nS>'.`,
  'non-empty string': (value) => (value === '' ? 'String must be non-empty' : null),
};

/** Returns the duration of an `auto.offset.reset` value such as `by_duration:PT5M` (KIP-1106), or null. */
export function resetDurationMs(text: string): number | null {
  const [strategy, duration = ''] = text.split(/:(.*)/);
  // This is the grammar of java.time.Duration.parse, in which the duration and each of its parts may have a sign.
  const match =
    /^([-+]?)P(?!$)(?:([-+]?\d+)D)?(?:T(?!$)(?:([-+]?\d+)H)?(?:([-+]?\d+)M)?(?:([-+]?\d+(?:[.,]\d{0,9})?)S)?)?$/i.exec(
      duration,
    );
  if (strategy !== 'by_duration' || match === null) return null;
  const parts = [86_400, 3600, 60, 1].map((unit, i) => unit * Number(match[i + 2]?.replace(',', '.') ?? 0));
  const seconds = parts.reduce((sum, part) => sum + part, 0);
  return (match[1] === '-' ? -seconds : seconds) < 0 ? null : Math.floor(Math.abs(seconds) * 1000);
}
