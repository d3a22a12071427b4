import { listProcesses } from './process-table.ts';
import { MARKER_VARIABLE, ProcessTree, type TreeIdentity } from './process-tree.ts';

// The watchdog of `runCommand` starts this program if the server has died before its `--run` command.
// The identity is empty if the server died after starting the command, but before it could report the shell's pid.
const [marker = '', reported = ''] = process.argv.slice(2);

function findByMarker(): TreeIdentity[] {
  return listProcesses()
    .filter((row) => row.hasInEnvironment(`${MARKER_VARIABLE}=${marker}`))
    .map(({ pid, group }) => ({ root: pid, group, marker }));
}

const identities = reported === '' ? findByMarker() : [JSON.parse(reported) as TreeIdentity];
const trees = identities.map((identity) => new ProcessTree(identity, console.error));
for (const tree of trees) tree.signal('SIGKILL');
await Promise.all(trees.map((tree) => tree.ended()));
