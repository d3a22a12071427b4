import type { ConfigTexts } from '../../engine/configs/config-def.ts';
import { shellQuote } from '../export/quoting.ts';
import { NOTES } from './config-notes.ts';
import type { ImportNote } from './import-notes.ts';
import { parseNodeCount } from './read-topics.ts';
import { flatten, listAt, mapAt, textAt, valueAt, type YamlDocument } from './read-yaml.ts';
import { interpolate, UNSET, type Variables } from './variables.ts';
import { scriptCommands } from './script-commands.ts';

const MAX_NESTING = 4;

/** A Compose service after `extends`, override files and variables have been applied. */
export interface Service {
  readonly name: string;
  /** Its name, followed by its `container_name` and `hostname`. */
  readonly names: readonly string[];
  /** The line at which its file starts. */
  readonly line: number;
  readonly image: string;
  readonly replicas: number;
  readonly environment: ConfigTexts;
  readonly labels: ConfigTexts;
  /** The words of each command that it runs, followed by the lines of that command's here-document. */
  readonly commands: readonly (readonly string[])[];
  /** The settings files that it refers to and that the input lacks. */
  readonly missing: readonly ImportNote[];
}

export interface ComposeContext {
  readonly variables: Variables;
  /** The properties of each input file, by its name. */
  readonly files: ReadonlyMap<string, ConfigTexts>;
}

/** Returns a document's services by name. The first Compose format had them at the top level. */
export function definitionsOf(value: unknown): readonly (readonly [string, unknown])[] {
  const listed = valueAt(value, 'services');
  return Object.entries(mapAt(listed ?? value)).filter(([, service]) =>
    ['image', 'build', 'environment', 'extends', 'env_file', 'command', 'deploy'].some(
      (key) => valueAt(service, key) !== undefined,
    ),
  );
}

export function servicesOf(
  documents: readonly YamlDocument[],
  { variables, files }: ComposeContext,
): readonly Service[] {
  const definitions = new Map<string, YamlDocument[]>();
  for (const { value, line } of documents)
    for (const [name, service] of definitionsOf(value))
      definitions.set(name, [...(definitions.get(name) ?? []), { value: service, line }]);
  const templates = new Set<string>();
  const layersOf = (name: string, depth: number): readonly unknown[] => {
    const own = (definitions.get(name) ?? []).map(({ value }) => value);
    const parent = own.map((layer) => valueAt(layer, 'extends')).findLast((one) => one !== undefined);
    const base = textAt(parent) || textAt(parent, 'service');
    if (base === '' || base === name || depth > MAX_NESTING) return own;
    if (textAt(parent, 'file') !== '') templates.add(base);
    return [...layersOf(base, depth + 1), ...own];
  };
  const expand = (value: unknown): string => interpolate(textAt(value), variables, 'compose');
  const tableOf = (value: unknown): (readonly [string, string])[] =>
    (Array.isArray(value)
      ? value.map((item) => splitSetting(textAt(item).replace(/^\w+$/, '$&=$${$&}')))
      : flatten(value)
    ).map(([key, text]) => [key, expand(text)]);
  const services = [...definitions].map(([name, [first]]): Service => {
    const [layers, line] = [layersOf(name, 0), first?.line ?? 1];
    const each = (...path: readonly string[]): readonly unknown[] =>
      layers.map((layer) => valueAt(layer, ...path)).filter((one) => one !== undefined);
    const envFiles = each('env_file')
      .flat()
      .map((file) => baseName(textAt(file) || textAt(file, 'path')));
    const mounted = each('volumes')
      .flat()
      .map((volume) => textAt(volume))
      .filter((volume) => volume.includes('server.properties'));
    const referred = [
      ...envFiles,
      ...[...mounted, ...each('extends', 'file')].map((path) => baseName(textAt(path).replace(/:\/.*/, ''))),
    ];
    const script = [each('entrypoint').at(-1), each('command').at(-1)].map((part) =>
      Array.isArray(part)
        ? listAt(part)
            .map((word) => shellQuote(expand(word)))
            .join(' ')
        : expand(part),
    );
    const environment = Object.fromEntries([
      ...envFiles.flatMap((file) => Object.entries(files.get(file) ?? {})),
      ...each('environment')
        .flatMap(tableOf)
        .map(([key, text]) => [key, text.trim().replace(/^(["'])(.*)\1$/, '$2')] as const),
    ]);
    return {
      name,
      names: [name, expand(each('container_name').at(-1)), expand(each('hostname').at(-1))],
      line,
      image: expand(each('image').at(-1)),
      replicas: parseNodeCount(
        expand([...each('scale'), ...each('deploy', 'replicas')].at(-1)).replace(UNSET, '') || '1',
        `replicas of service ${name}`,
        line,
      ),
      environment,
      labels: Object.fromEntries(each('labels').flatMap(tableOf)),
      commands: scriptCommands(script.join(' '), new Map(Object.entries(environment))),
      missing: referred.filter((file) => !files.has(file)).map(NOTES.missingFile),
    };
  });
  return services.filter(({ name }) => !templates.has(name));
}

/** Splits `name=value` at its first equals sign. */
export function splitSetting(text: string): [string, string] {
  const [name = '', ...value] = text.split('=');
  return [name.trim(), value.join('=')];
}

export function baseName(path: string): string {
  return path.split(/[/\\]/).at(-1) ?? path;
}
