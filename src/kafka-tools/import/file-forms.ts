import { splitLines } from '../../scenario/format/saved-text.ts';
import { applicationSetting, isFrameworkSetting } from './application-settings.ts';
import { definitionsOf } from './compose-services.ts';
import type { InputForm } from './config-notes-en.ts';
import { baseName, type GivenFile } from './given-files.ts';
import { isKafkaSetting } from './read-settings.ts';
import { isForeignResource, isStrimziResource, resourcesOf } from './read-strimzi.ts';
import { flatten, mapAt, textAt, valueAt, type YamlDocument } from './read-yaml.ts';
import { TOOL_LINE, type SplitInput } from './split-input.ts';
import type { ForeignForm } from './verdict-notes-en.ts';

const TERRAFORM = /^\s*(?:(?:resource|module|provider|variable|data) +"[^"\n]+"|locals|terraform).*\{\s*$/m;
const TEMPLATE = /^[^#\n]*\{\{-? *(?:\.Values|\.Release|include |if |range |toYaml )/m;
const CHANGES_TOPICS = /^[^#$>\n]*(?:\$\S+)?kafka-(?:topics|configs)\b/m;
/** Matches settings that only Kafka Connect, MirrorMaker, Kafka Streams, a schema registry or librdkafka have. */
const OTHER_PRODUCT =
  /^(?:(?:key|value)\.converter|connector\.class|clusters|application\.id|kafkastore\..*|request\.required\.acks|message\.timeout\.ms|metadata\.broker\.list|queue\.buffering\..*|(?:spring\.(?:cloud\.stream\.)?kafka\.streams|(?:quarkus\.)?kafka-streams)\..*)$/;
const DOTTED_PROPERTY = /^\s*[%\w-]+(?:\.[\w"[\]-]+)+(?:[\s:]|$)/;
const COMPOSE_KEY = /^(?:name|version|services|include|networks|volumes|configs|secrets|models|x-.*)$/;

/** Returns whether a file is a shell script, as opposed to a paste in which a command precedes its output. */
export function isScript(path: string, text: string, { yaml, settings }: SplitInput): boolean {
  const name = baseName(path);
  const usesTools = /kafka-(?:topics|configs)\b/.test(text) && /--(?:create|alter)\b/.test(text);
  if (!usesTools || splitLines(text).some((line) => TOOL_LINE.test(line) && !/grep|echo/.test(line))) return false;
  if (/\.(?:ba)?sh$/.test(name) || text.trimStart().startsWith('#!')) return true;
  const isPlain = yaml.length === 0 && !settings.some((one) => isKafkaSetting(one.name));
  return !name.includes('.') && isPlain && CHANGES_TOPICS.test(text);
}

export function formOf({ value }: YamlDocument): InputForm {
  if (textAt(value, 'kind') !== '') return 'strimzi';
  const hasServices = definitionsOf(value).length > 0;
  const isCompose =
    valueAt(value, 'include') !== undefined ||
    (hasServices && (valueAt(value, 'services') !== undefined || valueAt(value, 'spring') === undefined));
  return isCompose ? 'compose' : 'settings';
}

/**
 * Returns what a file is if it has no documented form, and otherwise null. The readers take single settings from almost
 * any text, which is fine for an import, but not for a verdict. `unread` are the lines that no reader took.
 */
export function foreignFormOf(
  file: GivenFile,
  { hasOutput, unread }: { readonly hasOutput: boolean; readonly unread: readonly string[] },
): ForeignForm | null {
  const { path, text, documents, settings } = file;
  if (file.isScript) return null;
  if (TERRAFORM.test(text) || /\.tf(?:vars)?$/.test(path)) return 'terraform';
  if (TEMPLATE.test(text)) return 'helm';
  const ofForm = (form: InputForm): readonly YamlDocument[] => documents.filter((one) => formOf(one) === form);
  const resources = resourcesOf(ofForm('strimzi'));
  if (resources.some(isForeignResource) || (resources.length > 0 && !resources.some(isStrimziResource)))
    return 'kubernetes';
  if (!ofForm('compose').every(isPlainCompose)) return 'helm';
  const yamlNames = ofForm('settings').flatMap(({ value }) => flatten(value).map(([name]) => name));
  const names = [...yamlNames, ...settings.map(({ name }) => name)];
  if (names.some((name) => OTHER_PRODUCT.test(name))) return 'product';
  if (names.some(isFrameworkSetting) || ofForm('compose').length + resources.length > 0) return null;
  if (!yamlNames.every(isKnownSetting)) return 'helm';
  if (hasOutput) return null;
  if (unread.some((line) => !DOTTED_PROPERTY.test(line))) return /\.ya?ml$/.test(path) ? 'helm' : 'unknown';
  const isEnvironment = names.every((name) => /^[A-Z\d_]+$/.test(name)) && unread.length === 0;
  return isEnvironment || isZooKeeperConfig(names) || names.some(isKnownSetting) ? null : 'unknown';
}

export function isZooKeeperConfig(names: readonly string[]): boolean {
  return names.includes('dataDir') && (names.includes('clientPort') || names.includes('server.1'));
}

function isKnownSetting(name: string): boolean {
  return isKafkaSetting(name) || (applicationSetting(name, '')?.owners.length ?? 0) > 0;
}

/** Helm values can also have `services` or `image`, but then they have keys that Compose does not. */
function isPlainCompose({ value }: YamlDocument): boolean {
  const services = definitionsOf(value).map(([, service]) => service);
  if (services.some((one) => Object.keys(mapAt(one)).some((key) => /^(?!x-).*[A-Z]|^replicas$|^enabled$/.test(key))))
    return false;
  const others = Object.entries(mapAt(value)).filter(([key]) => !COMPOSE_KEY.test(key));
  // Client settings may have been pasted below the file, and the first Compose format had no `services`.
  return valueAt(value, 'services') === undefined
    ? others.every(
        ([, one]) => textAt(one, 'image') !== '' || (valueAt(one, 'build') ?? valueAt(one, 'extends')) !== undefined,
      )
    : flatten(Object.fromEntries(others)).every(([name]) => isFrameworkSetting(name) || isKnownSetting(name));
}
