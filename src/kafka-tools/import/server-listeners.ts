import type { ConfigTexts } from '../../engine/configs/config-def.ts';
import { parseEndpoint, type Endpoint } from '../../engine/kernel/address.ts';
import type { LocalizedText } from '../../engine/kernel/language.ts';
import { LISTENER_CONFIGS } from '../../engine/networks/listeners.ts';
import type { BrokerContainer, Containers } from '../../engine/world/containers.ts';
import { START_SCRIPT, type Server } from './compose-servers.ts';
import type { Service } from './compose-services.ts';
import { containerNote } from './container-notes.ts';
import { itemsOf } from './declared-cluster.ts';
import { imageListeners, KRAFT_SAMPLE, type ImageListeners } from './image-listeners.ts';
import { isSecret } from './imported-configs.ts';
import { environmentConfigs, START_FILES } from './kafka-images.ts';
import { UNSET } from './variables.ts';

const HARMLESS_PROGRAM = /(?:^|\/)(?:sleep|wait|set|cub|nc|rm|mkdir|chown|chmod|tail|true|start|kafka-[\w.-]+)$/;
const COMMAND_OUTPUT = /_\{(\w+_COMMAND)\}/g;

/** A server with the listeners that its image gives it. */
export interface ListeningServer extends Server, Omit<ImageListeners, 'defaults' | 'undecided'> {
  /** Its stated configs and the image's defaults. They may hold secrets. */
  readonly effective: ConfigTexts;
  /** Its listener configs, which hold no secrets. */
  readonly listeners: ConfigTexts;
  readonly placeholders: Containers['placeholders'];
  readonly undecided: LocalizedText | undefined;
  /** Whether `effective` has all of the image's defaults for listeners. */
  readonly hasKnownDefaults: boolean;
  /** Whether a command or a mounted script may change its configs or its start. */
  readonly hasOwnStart: boolean;
}

export function withListeners(server: Server): ListeningServer {
  const { service } = server;
  const { defaults, ...image } = imageListeners(server);
  // The listeners that Apache's entry point derives become a variable, which overrides a mounted file.
  const overridesFile =
    server.image.family === 'apache' &&
    server.source === 'environment' &&
    server.base === 'nothing' &&
    !('KAFKA_LISTENERS' in service.environment);
  const effective = { ...defaults, ...server.configs, ...(overridesFile ? defaults : {}) };
  const listeners: Record<string, string> = {};
  const placeholders = [image.ownAddress ?? []]
    .flat()
    .map((host) => ({ host, text: containerNote((words) => words.containerIp(service.name)) }));
  const facts = { hasKnownDefaults: image.undecided === undefined, hasOwnStart: hasOwnStart(server) };
  const commandNote = facts.hasOwnStart ? containerNote((words) => words.ownCommand(service.name)) : undefined;
  let undecided = networkModeNote(service) ?? image.undecided ?? commandNote ?? unsimulatedNote(server);
  for (const config of LISTENER_CONFIGS) {
    const stated = effective[config];
    if (stated === undefined) continue;
    const variable = variableOf(server, config);
    const unset = [
      ...Array.from(stated.matchAll(COMMAND_OUTPUT), ([, name = '']) => name),
      ...(service.unsetVariables[variable] ??
        Object.entries(service.unsetVariables).flatMap(([key, names]) => (/ADVERTISED/.test(key) ? names : []))),
    ];
    const text = containerNote((words) => words.unsetVariable(service.name, config, unset));
    // A host without a value leaves only its own listener undecided. A name with a dot is an outside host.
    const value = stated.replaceAll(COMMAND_OUTPUT, UNSET).replaceAll(/(?<=:\/\/)[^:,]+(?=:)/g, (written) => {
      if (!written.includes(UNSET) || config !== 'advertised.listeners') return written;
      const host = `${unset.length === 1 ? unset.join() : 'variable'}.unknown`;
      placeholders.push({ host, text });
      return host;
    });
    if (value.includes(UNSET)) undecided ??= text;
    else if (isAddressText(value) && !service.quotedVariables.includes(variable))
      listeners[config] = value.replaceAll(/ *, */g, ',');
    else undecided ??= containerNote((words) => words.unreadableValue(service.name, config));
  }
  return { ...server, ...image, ...facts, effective, listeners, placeholders, undecided };
}

/** Returns whether a text has only the characters of addresses, so that it holds no credential. */
export function isAddressText(text: string): boolean {
  return (
    /^[\w.:/,;%[\] -]{1,1000}$/.test(text) && !isSecret('', text.replaceAll(/:(?=\/\/|\d+\b|SASL|SSL|PLAIN)/g, '/'))
  );
}

export function endpointsOf(text: string | undefined): readonly Endpoint[] {
  return itemsOf(text).flatMap((item) => parseEndpoint(item) ?? []);
}

export function controllerEndpoints({ listeners }: ListeningServer, config: string): readonly Endpoint[] {
  const names = itemsOf(listeners['controller.listener.names']?.toUpperCase());
  return endpointsOf(listeners[config]).filter(({ name }) => names.includes(name));
}

export function networkModeNote({ name, networking: { mode } }: Service): LocalizedText | undefined {
  return mode === '' ? undefined : containerNote((words) => words.networkMode(name, mode));
}

/** Returns what is needed to write a change of a broker's listeners as its image's variables. */
export function variablesOf(server: ListeningServer): Pick<BrokerContainer, 'variables' | 'impliedVariables'> {
  const { listeners, service, image, base, source } = server;
  if (source !== 'environment') return { variables: {}, impliedVariables: {} };
  const bound = listeners['listeners'] ?? 'PLAINTEXT://:9092';
  const implied =
    image.family === 'apache' && base === 'sample'
      ? KRAFT_SAMPLE
      : {
          listeners: bound,
          ...('advertised.listeners' in listeners ? { 'advertised.listeners': listeners['advertised.listeners'] } : {}),
        };
  return {
    variables: Object.fromEntries(LISTENER_CONFIGS.map((config) => [config, variableOf(server, config)])),
    impliedVariables: Object.fromEntries(
      Object.entries(implied).flatMap(([config, value]) =>
        variableOf(server, config) in service.environment ? [] : [[variableOf(server, config), value]],
      ),
    ),
  };
}

/** Returns the variable that decides a config. In Bitnami's image, a stated one without `CFG_` may do so. */
export function variableOf({ image, service }: Server, config: string): string {
  const plain = `KAFKA_${config.toUpperCase().replaceAll('.', '_')}`;
  const isTaken = plain in service.environment && config in environmentConfigs({ [plain]: '' }, image).configs;
  return image.family !== 'bitnami' || isTaken ? plain : plain.replace('_', '_CFG_');
}

function unsimulatedNote({ service, configs }: Server): LocalizedText | undefined {
  const config = ['control.plane.listener.name', 'zookeeper.metadata.migration.enable'].find((name) => name in configs);
  return config === undefined ? undefined : containerNote((words) => words.notSimulated(service.name, config));
}

/** Returns whether a server runs a command or a mounted script that may change its configs or its start. */
function hasOwnStart({ service, source, image }: Server): boolean {
  const isHarmless = (words: readonly string[]): boolean => {
    const [program = '', ...args] = words.filter((word) => !/^(?:exec|(?:\/bin\/)?(?:ba)?sh)$/.test(word));
    if (program === 'echo') return !args.some((word) => word.includes('='));
    if (source === 'command') return !/^(?:cp|mv|perl|python\d?|eval)$/.test(program);
    return HARMLESS_PROGRAM.test(program) || START_SCRIPT.test(program);
  };
  return (
    !service.commands.every(isHarmless) ||
    /(?:LISTENER|ADVERTISED)\w*=/.test(service.scriptText) ||
    'CUSTOM_INIT_SCRIPT' in service.environment ||
    service.mounts.some(({ target }) => START_FILES[image.family].test(target))
  );
}
