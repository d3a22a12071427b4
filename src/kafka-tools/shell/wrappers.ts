import { ShellError } from './process.ts';

/** The options of each wrapper that are followed by a value. */
const DOCKER_VALUE_OPTIONS = /^(-[efpuwH]|--(env|env-file|file|project-name|profile|user|workdir|index|context|host))$/;
const KUBECTL_VALUE_OPTIONS = /^(-[nc]|--(namespace|container|context|kubeconfig))$/;
const SUDO_VALUE_OPTIONS = /^(-[ug]|--(user|group))$/;

interface Unwrapped {
  readonly words: readonly string[];
  readonly container: string | null;
}

/** Removes wrappers such as `sudo`, `docker exec` and `kubectl exec` from the start of a command. */
export function unwrap(words: readonly string[]): Unwrapped {
  const [first = '', ...rest] = words;
  if (first === 'sudo' || first === 'winpty') return unwrap(skipOptions(rest, SUDO_VALUE_OPTIONS));
  const isKubernetes = first === 'kubectl' || first === 'oc';
  if (!isKubernetes && !/^(docker|podman)(-compose)?$/.test(first)) return { words, container: null };
  const skip = (list: readonly string[]): readonly string[] =>
    skipOptions(list, isKubernetes ? KUBECTL_VALUE_OPTIONS : DOCKER_VALUE_OPTIONS);
  const global = skip(rest);
  const [verb = '', ...afterVerb] =
    global[0] === 'compose' || global[0] === 'container' ? skip(global.slice(1)) : global;
  // Strimzi's tutorials start each tool in a temporary pod.
  if (isKubernetes && verb === 'run' && afterVerb.includes('--'))
    return { words: afterVerb.slice(afterVerb.indexOf('--') + 1), container: null };
  if (verb !== 'exec')
    throw new ShellError(
      `${first} ${verb} is not supported, only exec. The cluster is already running; use kill, stop and start on its machines.`,
    );
  const [container = null, ...command] = skip(afterVerb);
  const inner = skip(command);
  if (inner.length === 0) throw new ShellError(`${first} exec needs a container and a command`);
  return { words: inner, container };
}

function skipOptions(words: readonly string[], takesValue: RegExp): readonly string[] {
  let at = 0;
  while (words[at]?.startsWith('-') === true) at += takesValue.test(words[at] ?? '') ? 2 : 1;
  return words.slice(at);
}
