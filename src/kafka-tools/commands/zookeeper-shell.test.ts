import { describe, expect, test } from 'vitest';
import { applyZnodes } from '../../projection/znodes/znodes-state.ts';
import type { ZnodeRow, ZnodesHead } from '../../projection/znodes/znodes-view.ts';
import { zookeeperShell } from './zookeeper-shell.ts';

const HEAD: ZnodesHead = {
  host: 'zk1',
  isUp: true,
  isServing: true,
  lastZxid: 2,
  leader: null,
  sessions: [],
  transactions: [],
};
const STAT = {
  czxid: 1,
  mzxid: 2,
  pzxid: 1,
  ctimeMs: Date.UTC(2024, 0, 5, 9, 3, 7),
  mtimeMs: Date.UTC(2024, 1, 29, 23),
  version: 1,
  cversion: 0,
  ephemeralOwner: null,
  dataLength: 0,
  numChildren: 0,
};
const PATHS = [
  '/',
  '/controller',
  '/brokers',
  '/brokers/topics',
  '/brokers/topics/a',
  '/brokers/ids',
  '/brokers/ids/2',
  '/brokers/ids/10',
];

/** Returns the shell's output after the connection banner. */
function printed(line: string): readonly string[] {
  const rows = PATHS.map((path): ZnodeRow => ({
    path,
    presence: 'here',
    data: '',
    stat: STAT,
    changedAtUs: 0,
    leaderHas: null,
    watchers: [],
  }));
  const znodes = applyZnodes(null, { whole: true, head: HEAD, rows, removed: [] });
  if (znodes === null) throw new Error('a whole delta makes a tree');
  return zookeeperShell(['zk1:2181', ...line.split(' ')], znodes).slice(2);
}

describe('zookeeper-shell', () => {
  test.each(['delete', 'deleteall', 'set', 'create', 'getAcl'])(
    'reports the ZooKeeper command %s as unsupported',
    (command) => {
      expect(printed(`${command} /controller`)).toEqual([
        `Highwater does not support ${command}. Supported commands: get, ls, stat.`,
      ]);
    },
  );

  test('reports a command that ZooKeeper does not have as not found', () => {
    expect(printed('rmr /controller')).toEqual(['Command not found: Command not found rmr']);
  });

  test('ls -R lists all children of a znode before descending', () => {
    expect(printed('ls -R /')).toEqual([
      '/',
      '/brokers',
      '/controller',
      '/brokers/ids',
      '/brokers/topics',
      '/brokers/ids/10',
      '/brokers/ids/2',
      '/brokers/topics/a',
    ]);
  });

  test('stat formats dates as Java does', () => {
    expect(printed('stat /controller').filter((line) => line.includes('time'))).toEqual([
      'ctime = Fri Jan 05 09:03:07 UTC 2024',
      'mtime = Thu Feb 29 23:00:00 UTC 2024',
    ]);
  });
});
