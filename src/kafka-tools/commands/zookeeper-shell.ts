import { mapGet } from '../../engine/kernel/persistent-map.ts';
import { javaDateText } from '../../engine/log/java-date.ts';
import type { ZnodeRow } from '../../projection/znodes/znodes-view.ts';
import { rowAt, type ZnodesView } from '../../projection/znodes/znodes-state.ts';

const COMMANDS = ['get', 'ls', 'stat'] as const;
/** The unsupported commands of ZooKeeper 3.8's shell. They get their own error, since "not found" would be wrong. */
const UNSUPPORTED_COMMANDS: readonly string[] = [
  'create',
  'set',
  'delete',
  'deleteall',
  'sync',
  'getEphemerals',
  'getAllChildrenNumber',
  'getAcl',
  'setAcl',
  'addauth',
  'whoami',
  'setquota',
  'listquota',
  'delquota',
  'addWatch',
  'removewatches',
  'printwatches',
  'config',
  'reconfig',
  'connect',
  'close',
  'history',
  'redo',
  'version',
  'quit',
];

/**
 * Implements zookeeper-shell.sh (ZooKeeperMain) for one command, such as `zk1:2181 get /controller`. `znodes` is the
 * tree of the named server.
 */
export function zookeeperShell(args: readonly string[], znodes: ZnodesView): readonly string[] {
  const [server = '', typed = '', ...rest] = args;
  const head = greetingOf(server);
  if (UNSUPPORTED_COMMANDS.includes(typed))
    return [...head, `Highwater does not support ${typed}. Supported commands: ${COMMANDS.join(', ')}.`];
  if (!znodes.head.isServing) return [...head, 'KeeperErrorCode = ConnectionLoss'];
  const command = COMMANDS.find((name) => name === typed);
  const path = rest.find((word) => word.startsWith('/'));
  if (command === undefined) return [...head, `Command not found: Command not found ${typed}`];
  if (path === undefined)
    return [
      ...head,
      `${command} ${command === 'ls' ? '[-s] [-R]' : command === 'get' ? '[-s]' : ''} path`.replace('  ', ' '),
    ];
  const row = rowAt(znodes, path);
  if (row?.presence !== 'here' || row.stat === null) return [...head, `Node does not exist: ${path}`];
  const stat = rest.includes('-s') || command === 'stat' ? statLines(row) : [];
  const children = (of: string): readonly string[] =>
    (mapGet(znodes.children, of) ?? [])
      .filter((name) => rowAt(znodes, childPath(of, name))?.presence === 'here')
      .toSorted();
  if (command === 'get') return [...head, row.data === '' ? 'null' : row.data, ...stat];
  if (command === 'stat') return [...head, ...stat];
  if (rest.includes('-R')) return [...head, path, ...listDescendants(path, children)];
  return [...head, `[${children(path).join(', ')}]`, ...stat];
}

/** Returns the lines that precede the output of the first command. */
export function greetingOf(server: string): readonly string[] {
  return [`Connecting to ${server}`, ''];
}

function childPath(parent: string, name: string): string {
  return parent === '/' ? `/${name}` : `${parent}/${name}`;
}

/** Lists all children of a znode, then the descendants of each (ZKUtil.visitSubTreeDFSHelper). */
function listDescendants(path: string, children: (of: string) => readonly string[]): readonly string[] {
  const paths = children(path).map((name) => childPath(path, name));
  return [...paths, ...paths.flatMap((child) => listDescendants(child, children))];
}

function statLines({ stat }: ZnodeRow): readonly string[] {
  if (stat === null) return [];
  return [
    `cZxid = 0x${stat.czxid.toString(16)}`,
    `ctime = ${javaDateText(stat.ctimeMs)}`,
    `mZxid = 0x${stat.mzxid.toString(16)}`,
    `mtime = ${javaDateText(stat.mtimeMs)}`,
    `pZxid = 0x${stat.pzxid.toString(16)}`,
    `cversion = ${stat.cversion}`,
    `dataVersion = ${stat.version}`,
    'aclVersion = 0',
    `ephemeralOwner = 0x${(stat.ephemeralOwner ?? '0').replace(/^0+(?=.)/, '')}`,
    `dataLength = ${stat.dataLength}`,
    `numChildren = ${stat.numChildren}`,
  ];
}
