import { describe, expect, test } from 'vitest';
import { fixtureView } from '../../testing/fixtures/fixture-view.ts';
import type { ProcessView, View } from '../../projection/view.ts';
import { machineActions } from './machine-actions.ts';
import { peersOf } from '../../projection/lookup.ts';

const VIEW: View = { ...fixtureView('failover', 0), links: [] };

function withProcess(process: ProcessView): View {
  return { ...VIEW, brokers: VIEW.brokers.map((row) => (row.host === 'b2' ? { ...row, process } : row)) };
}

function ids(view: View, host: string): string[] {
  return machineActions(view, host).map((action) => action.id);
}

const DISK = ['fillDisk', 'failDisk', 'slowDisk', 'replaceDisk'];

describe('machine actions', () => {
  test('offers only the actions that apply to the current state', () => {
    expect(ids(withProcess('running'), 'b2')).toEqual([
      'stop',
      'kill',
      'pause',
      'powerOff',
      'isolate',
      'tearPages',
      ...DISK,
    ]);
    expect(ids(withProcess('paused'), 'b2')).toEqual(['kill', 'resume', 'powerOff', 'isolate', 'tearPages', ...DISK]);
    expect(ids(withProcess('killed'), 'b2')).toEqual(['start', 'powerOff', 'isolate', 'tearPages', ...DISK]);
    expect(ids(withProcess('off'), 'b2')).toEqual(['start', 'isolate', ...DISK]);
    expect(ids(VIEW, 'nobody')).toEqual([]);
  });

  test('offers to undo each disk fault, and only a replacement for ZooKeeper servers', () => {
    const faults = { freeBytes: 0, failedDirs: [''], slowFactor: 20 };
    const view: View = {
      ...VIEW,
      brokers: VIEW.brokers.map((row) => (row.host === 'b2' ? { ...row, disk: { ...row.disk, faults } } : row)),
    };
    expect(ids(view, 'b2').slice(-4, -1)).toEqual(['freeDisk', 'healDisk', 'speedDisk']);
    expect(ids(VIEW, 'zk1').filter((id) => id.endsWith('Disk'))).toEqual(['replaceDisk']);
  });

  test('fails and repairs each log dir separately', () => {
    const faults = { freeBytes: null, failedDirs: ['data-2'], slowFactor: 1 };
    const logDirs = ['/data-1', '/data-2'];
    const view: View = {
      ...VIEW,
      brokers: VIEW.brokers.map((row) =>
        row.host === 'b2' ? { ...row, logDirs, disk: { ...row.disk, faults } } : row,
      ),
    };
    const commands = machineActions(view, 'b2').flatMap((action) => (action.dir === undefined ? [] : action.commands));
    expect(commands).toEqual([
      { type: 'failDisk', machine: 'b2', dir: '/data-1' },
      { type: 'healDisk', machine: 'b2', dir: '/data-2' },
    ]);
  });

  test('isolates by cutting the intact links, and offers to restore cut ones', () => {
    const view: View = { ...VIEW, links: [{ a: 'zk1', b: 'b2', cut: 'both', slow: false }] };
    const isolate = machineActions(view, 'b2').find((action) => action.id === 'isolate');
    expect(isolate?.commands).not.toContainEqual({ type: 'cutLink', from: 'b2', to: 'zk1' });
    expect(isolate?.commands).toHaveLength(peersOf(view, 'b2').length - 1);
    expect(machineActions(view, 'b2').find((action) => action.id === 'rejoin')?.commands).toEqual([
      { type: 'healLink', from: 'b2', to: 'zk1' },
    ]);
  });

  test('links clients only to brokers', () => {
    expect(peersOf(VIEW, 'producer-1')).toEqual(['b1', 'b2', 'b3']);
    expect(peersOf(VIEW, 'zk1')).toEqual(['zk2', 'zk3', 'b1', 'b2', 'b3']);
  });
});
