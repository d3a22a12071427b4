import { expect, test } from 'vitest';
import { sendCall, link, newEnsemble, run, zkEvents, type Ensemble } from './ensemble.test-support.ts';

const create = (path: string) => ({ op: 'create', path, data: '', ephemeral: false, sequential: false }) as const;
const remove = (path: string) => ({ op: 'delete', path, version: -1 }) as const;
const set = (path: string) => ({ op: 'setData', path, data: 'x', version: -1 }) as const;
const watchOf = (op: 'getData' | 'exists' | 'getChildren', path: string) => ({ op, path, watch: true }) as const;
const SERVERS = ['zk1', 'zk2', 'zk3'];

function fired(ensemble: Ensemble, client: string): string[] {
  return zkEvents(ensemble, client).flatMap((one) => (one.type === 'zkWatch' ? [`${one.kind} ${one.path}`] : []));
}

/** Sets watches from c1, performs writes from c2 and returns the events that fired. */
function watched(
  watches: readonly ReturnType<typeof watchOf>[],
  acts: readonly (ReturnType<typeof create> | ReturnType<typeof remove> | ReturnType<typeof set>)[],
): string[] {
  const ensemble = newEnsemble(3, 2);
  run(ensemble, 3);
  sendCall(ensemble, 'c2', 'before', [create('/p'), create('/p/a'), create('/p/b')]);
  run(ensemble, 1);
  sendCall(ensemble, 'c1', 'watch', watches);
  run(ensemble, 1);
  sendCall(ensemble, 'c2', 'act', acts);
  run(ensemble, 1);
  return fired(ensemble, 'c1');
}

test.each([
  [
    'a creation tells who waited for it, and who watches the parent’s children',
    ['exists /p/c', 'getChildren /p'],
    [create('/p/c')],
    ['created /p/c', 'childrenChanged /p'],
  ],
  [
    'a change of data tells who watches the data, and not who watches children',
    ['getData /p', 'getChildren /p'],
    [set('/p')],
    ['dataChanged /p'],
  ],
  [
    'a deletion tells who watches data, who watches children, and the parent’s',
    ['getData /p/a', 'getChildren /p'],
    [remove('/p/a')],
    ['deleted /p/a', 'childrenChanged /p'],
  ],
  [
    'who watches both data and children of a deleted znode is told once',
    ['getData /p/a', 'getChildren /p/a'],
    [remove('/p/a')],
    ['deleted /p/a'],
  ],
  ['a read of data leaves no watch where there is no znode', ['getData /p/c'], [create('/p/c')], []],
  ['a watch fires once', ['getData /p/a'], [set('/p/a'), set('/p/a'), remove('/p/a')], ['dataChanged /p/a']],
])('%s', (_, watches, acts, expected) => {
  const requested = watches.map((text) => {
    const [op, path] = text.split(' ') as ['getData' | 'exists' | 'getChildren', string];
    return watchOf(op, path);
  });
  expect(watched(requested, acts)).toEqual(expected);
});

test('fires each missed watch once on reconnect, except for a znode that was created and deleted meanwhile', () => {
  const ensemble = newEnsemble(3, 2);
  run(ensemble, 3);
  sendCall(ensemble, 'c1', 'make', [create('/a'), create('/b'), create('/quiet')]);
  run(ensemble, 1);
  sendCall(ensemble, 'c1', 'watch', [
    watchOf('getData', '/a'),
    watchOf('getData', '/b'),
    watchOf('getChildren', '/quiet'),
    watchOf('exists', '/short'),
    watchOf('exists', '/new'),
  ]);
  run(ensemble, 1);
  for (const host of SERVERS) link(ensemble, 'c1', host, true);
  // This is long enough to drop the connection but not to expire the session.
  run(ensemble, 13);
  sendCall(ensemble, 'c2', 'act', [
    set('/a'),
    set('/a'),
    remove('/b'),
    create('/short'),
    remove('/short'),
    create('/new'),
  ]);
  run(ensemble, 1);
  expect(fired(ensemble, 'c1')).toEqual([]);
  for (const host of SERVERS) link(ensemble, 'c1', host, false);
  run(ensemble, 8);
  expect(fired(ensemble, 'c1').toSorted()).toEqual(['created /new', 'dataChanged /a', 'deleted /b']);
  sendCall(ensemble, 'c2', 'later', [create('/quiet/child')]);
  run(ensemble, 1);
  expect(fired(ensemble, 'c1').at(-1)).toBe('childrenChanged /quiet');
});
