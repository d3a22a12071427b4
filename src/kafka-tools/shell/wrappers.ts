import { toolNameOf } from '../commands/run-tool.ts';
import { TOOL_CLASSES } from '../commands/tool-classes.ts';
import { ShellError } from './process.ts';

/** The options of each wrapper that are followed by a value. */
const DOCKER_VALUE_OPTIONS =
  /^(-[efpuwH]|--(env|env-file|file|project-name|project-directory|profile|user|workdir|index|context|host))$/;
/** Nearly all long options of `docker run` take a value, so this lists those that do not. */
const RUN_VALUE_OPTIONS =
  /^(-[ehlmpuvw]|--(?!(rm|tty|no-TTY|interactive|detach|init|privileged|quiet|read-only|no-deps|service-ports|publish-all|build|remove-orphans)$)[\w-]+)$/;
const KUBECTL_VALUE_OPTIONS = /^(-[nc]|--(namespace|container|context|kubeconfig))$/;
const SUDO_VALUE_OPTIONS = /^(-[is]?[ug]|--(user|group))$/;

/** A command without its wrappers, and what they say about where it runs. */
interface Unwrapped {
  /** The program's name without folder or extension, such as `kafka-topics`. */
  readonly name: string;
  readonly args: readonly string[];
  readonly container: string | null;
  readonly folder: string;
  /** Environment variables, as `NAME=value`. */
  readonly assignments: readonly string[];
}

type IsScript = (path: string) => boolean;

/** Removes wrappers such as `sudo`, `docker run` and `kubectl exec` from the start of a command. */
export function unwrap(words: readonly string[], isScript: IsScript): Unwrapped {
  const [path = '', ...args] = words;
  const name = toolNameOf(path);
  const [first = '-'] = args;
  if (path.includes('/') && isScript(path)) return plain('sh', ['--', ...words]);
  if (name === 'sudo' || name === 'winpty') {
    const { rest } = leadingOptions(args, SUDO_VALUE_OPTIONS);
    const opensShell = rest.length === 0 && args.some((word) => /^(-[is]u?|--login|--shell)$/.test(word));
    return opensShell ? plain('sh', []) : unwrap(rest, isScript);
  }
  // There is only one user, but `exit` must return to the shell that ran `su`.
  if (name === 'su') return plain('sh', args.includes('-c') ? args.slice(args.indexOf('-c')).slice(0, 2) : []);
  if (name === 'service' && args.length === 2) return plain('systemctl', args.toReversed());
  if ((name === 'sh' || name === 'bash') && !first.startsWith('-') && !isScript(first)) return unwrap(args, isScript);
  if (name === 'kubectl' || name === 'oc') return unwrapKubectl(args, isScript);
  if (/^(docker|podman)(-compose)?$/.test(name)) {
    const command = unwrapDocker(args, isScript);
    // Only Compose acts on every container if none is named.
    if (
      !words.some((word) => word.endsWith('compose')) &&
      /^(stop|kill|start|restart|pause|unpause)$/.test(command.args.join(' ')) &&
      command.name === 'docker'
    )
      throw new ShellError(`${words.join(' ')} needs a container`);
    return command;
  }
  if (name !== 'kafka-run-class') return plain(name, args);
  const [script] = Object.entries(TOOL_CLASSES).find(([, className]) => className === first.split('.').at(-1)) ?? [];
  if (script !== undefined) return plain(script, args.slice(1));
  throw new ShellError(`${[name, ...args.slice(0, 1)].join(' ')} is not supported. Type help to list the commands.`);
}

function plain(name: string, args: readonly string[]): Unwrapped {
  return { name, args, container: null, folder: '.', assignments: [] };
}

function unwrapKubectl(args: readonly string[], isScript: IsScript): Unwrapped {
  const skip = (words: readonly string[]): readonly string[] => leadingOptions(words, KUBECTL_VALUE_OPTIONS).rest;
  const [verb = '', ...rest] = skip(args);
  // Strimzi's tutorials start each tool in a temporary pod.
  if (verb === 'run' && rest.includes('--')) return unwrap(rest.slice(rest.indexOf('--') + 1), isScript);
  if (verb !== 'exec')
    throw new ShellError(
      `kubectl ${verb} is not supported, only exec and run with a command. The cluster is already running; use kill, stop and start on its machines.`,
    );
  const [container = null, ...command] = skip(rest);
  if (skip(command).length === 0) throw new ShellError('kubectl exec needs a pod and a command');
  return { ...unwrap(skip(command), isScript), container };
}

function unwrapDocker(args: readonly string[], isScript: IsScript): Unwrapped {
  const [verb = '', ...afterVerb] = leadingOptions(args, DOCKER_VALUE_OPTIONS).rest;
  if (verb === 'compose' || verb === 'container') return unwrapDocker(afterVerb, isScript);
  if (verb !== 'exec' && verb !== 'run') return plain('docker', verb === '' ? args : [verb, ...afterVerb]);
  const { rest, values } = leadingOptions(afterVerb, verb === 'run' ? RUN_VALUE_OPTIONS : DOCKER_VALUE_OPTIONS);
  const [target = '', ...words] = rest;
  const command = [...values('--entrypoint').filter((word) => word !== ''), ...words.slice(words[0] === '--' ? 1 : 0)];
  // kcat's images start kcat with the arguments.
  if (verb === 'run' && /(^|\/)(kcat|kafkacat)(:|$)/.test(target) && command[0]?.startsWith('-') === true)
    command.unshift('kcat');
  if (verb === 'run' && (command[0] ?? '-').startsWith('-')) return plain('docker', [verb, target]);
  if (command.length === 0) throw new ShellError('docker exec needs a container and a command');
  return {
    ...unwrap(command, isScript),
    container: verb === 'run' ? '' : target,
    folder: values('-w', '--workdir').at(-1) ?? '.',
    assignments: values('-e', '--env'),
  };
}

/** Splits off the options at the start of the words. */
export function leadingOptions(
  words: readonly string[],
  takesValue: RegExp,
): { readonly rest: readonly string[]; readonly values: (...names: readonly string[]) => readonly string[] } {
  const options: (readonly string[])[] = [];
  let at = 0;
  for (let word = words[0]; word?.startsWith('-') === true; word = words[++at])
    options.push(takesValue.test(word) ? [word, words[++at] ?? ''] : word.split(/=(.*)/s));
  return {
    rest: words.slice(at),
    values: (...names) => options.flatMap(([name = '', value = '']) => (names.includes(name) ? [value] : [])),
  };
}
