import { displayNameOf, findImported, nodeNamesOf } from './machine-names.ts';
import { nodesOf, requireNamedNodes } from './nodes.ts';
import { ShellError, type Process } from './process.ts';
import { newShellState } from './shell-state.ts';
import { leadingOptions } from './wrappers.ts';

/** Matches options whose value is the next word, such as `-i` or `-ti`. */
const VALUE_OPTIONS = /^-[46AaCfGgKkMNnqsTtVvXxYy]*[BbcDEeFIiJLlmOoPpQRSWw]$/;
const FORWARDING = /^-[46AaCfGgKkMNnqsTtVvXxYy]*[DLNRW]/;
/** Matches an IP address, and a cloud's host name that contains one. Its last number is not a node id. */
const ADDRESS = /(^|-)\d+([.-]\d+){3}(\.|$)|:/;

/**
 * Returns the `sh` process that `ssh` starts on a simulated node. It opens no connection, so it ignores the user, the
 * key and the port. Throws `ShellError` unless the host is a node that is powered on.
 */
export function remoteShell(process: Process): Process {
  const view = process.host.view();
  // Options may also follow the destination.
  const [destination, ...afterDestination] = withoutOptions(process.args);
  const command = withoutOptions(afterDestination);
  const known = `The nodes are ${nodeNamesOf(view).join(', ')}.`;
  if (destination === undefined) throw new ShellError(`ssh: name a simulated node. ${known}`);
  const name = destination.replace(/^ssh:\/\/(.*?)(:\d+)?$/, '$1').replace(/^.*@/, '');
  if (ADDRESS.test(name) && findImported(view, name).length === 0)
    throw new ShellError(`ssh: no node matches ${name}, because simulated nodes have no IP addresses. ${known}`);
  const [node = ''] = requireNamedNodes(process, name);
  if (nodesOf(view).get(node) === 'off')
    throw new ShellError(`ssh: connect to host ${name} port 22: No route to host. The node is powered off.`);
  const container = displayNameOf(view, node);
  if (command.length === 0 && process.readsTerminal)
    process.note(`ssh: this shell is on the simulated node ${container} until you type exit.`);
  return {
    ...process,
    name: 'sh',
    // The remote shell parses the joined words again.
    args: command.length === 0 ? [] : ['-c', '--', command.join(' ')],
    state: { ...newShellState(), container, isHost: true },
  };
}

function withoutOptions(words: readonly string[]): readonly string[] {
  const { rest } = leadingOptions(words, VALUE_OPTIONS);
  if (words.slice(0, words.length - rest.length).some((word) => FORWARDING.test(word)))
    throw new ShellError(
      'ssh: port forwarding is not supported. Every --bootstrap-server leads to the simulated cluster.',
    );
  return rest;
}
