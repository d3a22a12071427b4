import { ProcessTree, type TreeIdentity } from './process-tree.ts';

// The watchdog of `runCommand` starts this program if the server has died before its `--run` command.

const tree = new ProcessTree(JSON.parse(process.argv[2] ?? '') as TreeIdentity, console.error);
tree.signal('SIGKILL');
await tree.ended();
