import { baseName, type GivenFiles } from './given-files.ts';
import { scriptCommands, type Commands } from './script-commands.ts';
import type { Variables } from './variables.ts';

/** Matches the scripts that come with Kafka or its images, or that only wait for another service. */
const BUILT_IN_SCRIPT =
  /^(?:(?:kafka|zookeeper|connect)-(?!init|setup|create)[\w-]+|start-kafka|run|(?:docker-)?entrypoint|wait[\w-]*|lib\w+|zkServer)\.sh$/;
const MAX_SCRIPTS = 50;

export interface Mount {
  readonly source: string;
  readonly target: string;
}

export interface Script {
  /** Its path outside the container, where a mount tells that. */
  readonly path: string;
  /** A Python script is never read, so it does not count as missing. */
  readonly isMissing: boolean;
  /** It is empty if the script was not read. */
  readonly text: string;
}

/** Returns the path outside a container of a file inside it, if that is mounted. */
export function mountedPath(path: string, mounts: readonly Mount[]): string | undefined {
  const isInside = ({ target }: Mount): boolean => target !== '' && path.startsWith(`${target}/`);
  const folder = mounts.find(isInside);
  if (folder !== undefined) return folder.source + path.slice(folder.target.length);
  return mounts.find(({ target }) => target !== '' && baseName(target) === baseName(path))?.source;
}

interface ScriptContext {
  readonly mounts: readonly Mount[];
  readonly environment: Variables;
  readonly files: GivenFiles;
  /** Matches the files that the container's image runs by itself. */
  readonly startFiles?: RegExp;
}

/** Returns some commands followed by those of the given scripts that they run, directly or through others. */
export function withScripts(
  own: Commands,
  { mounts, environment, files, startFiles }: ScriptContext,
): { readonly commands: Commands; readonly scripts: readonly Script[] } {
  // Bitnami's entry point runs whatever is in this folder.
  const automatic = mounts.filter(
    ({ target }) => target.startsWith('/docker-entrypoint-initdb.d') && startFiles?.test(target) === true,
  );
  const paths = new Set([...scriptsOf(own, mounts), ...automatic.map(({ source }) => source)]);
  const [commands, scripts]: [Commands[number][], Script[]] = [[...own], []];
  for (const path of paths) {
    const isPython = path.endsWith('.py');
    const file = isPython ? undefined : files.find(path);
    scripts.push({ path, isMissing: file === undefined && !isPython, text: file?.text ?? '' });
    if (file === undefined) continue;
    const inner = scriptCommands(file.text, environment);
    commands.push(...inner);
    for (const next of scriptsOf(inner, mounts)) if (paths.size < MAX_SCRIPTS) paths.add(next);
  }
  return { commands, scripts };
}

function scriptsOf(commands: Commands, mounts: readonly Mount[]): readonly string[] {
  return commands
    .filter(([program = '']) => !/^(?:echo|printf|sed)$/.test(program))
    .flatMap((words) =>
      words.flatMap((word, i) => {
        const isSourced = i === 1 && /^(?:source|\.)$/.test(words[0] ?? '');
        const isProgram = i === 0 || isSourced || /(?:^|\/)(?:(?:ba)?sh|exec|python3?)$/.test(words[i - 1] ?? '');
        if (/^\S+\.(?:sh|py)$/.test(word) || (isSourced && !word.startsWith('/')))
          return mountedPath(word, mounts) ?? (BUILT_IN_SCRIPT.test(baseName(word)) ? [] : word);
        return isProgram && word.includes('/') ? (mountedPath(word, mounts) ?? []) : [];
      }),
    );
}
