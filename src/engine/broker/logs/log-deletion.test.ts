import { describe, expect, test } from 'vitest';
import { emptyTree, listPaths, type FileTree } from '../../kernel/files.ts';
import { stopReplicaRequest } from '../../protocol/generated/stop-replica-request.ts';
import {
  advance,
  CONTROLLER_EPOCH,
  makeLeader,
  newTestBroker,
  produce,
  request,
  TOPIC,
  writtenFiles,
  type TestBroker,
} from '../broker.test-support.ts';
import type { AdapterEffect } from '../../control-plane/zookeeper/broker-adapter/contract.ts';

const DELAY_MS = 60_000;
const FOLDER = /^orders-0\.[0-9a-f]{32}-delete$/;

class BrokerWithDisk {
  readonly broker: TestBroker;
  files: FileTree;

  constructor(files: FileTree = emptyTree()) {
    this.files = files;
    this.broker = newTestBroker(1, {}, { files });
    this.note(this.broker.effects);
  }

  note(effects: readonly AdapterEffect[]): void {
    this.files = writtenFiles(this.files, effects);
  }

  /** Returns the directories in the log dir. */
  folders(): readonly string[] {
    const folders = listPaths(this.files).flatMap((path) =>
      path.includes('/') ? [path.slice(0, path.indexOf('/'))] : [],
    );
    return [...new Set(folders)];
  }

  deleteTopic(): void {
    const state = { partitionIndex: 0, leaderEpoch: -2, deletePartition: true };
    const topicStates = [{ topicName: TOPIC, partitionStates: [state] }];
    request(
      this.broker,
      'StopReplica',
      stopReplicaRequest({ controllerId: 1, controllerEpoch: CONTROLLER_EPOCH, brokerEpoch: 101, topicStates }),
    );
    this.note(this.broker.effects);
  }
}

function brokerWithDeletedLog(): BrokerWithDisk {
  const site = new BrokerWithDisk();
  makeLeader(site.broker, [1]);
  site.note(site.broker.effects);
  produce(site.broker, 3);
  site.note(site.broker.effects);
  site.deleteTopic();
  return site;
}

describe('a deleted log', () => {
  test('is renamed with everything in it, and goes after log.segment.delete.delay.ms', () => {
    const site = brokerWithDeletedLog();
    const [folder] = site.folders();
    expect(site.folders()).toEqual([expect.stringMatching(FOLDER)]);
    expect(listPaths(site.files, `${folder}/`)).toContain(`${folder}/00000000000000000000.log`);
    site.note(advance(site.broker, DELAY_MS - 1));
    expect(site.folders()).toEqual([folder]);
    site.note(advance(site.broker, 1));
    expect(site.folders()).toEqual([]);
  });

  test('does not affect a new log with the same name', () => {
    const site = brokerWithDeletedLog();
    makeLeader(site.broker, [1]);
    site.note(site.broker.effects);
    expect(site.folders()).toEqual([expect.stringMatching(FOLDER), 'orders-0']);
    site.note(advance(site.broker, DELAY_MS));
    expect(site.folders()).toEqual(['orders-0']);
  });

  test('is not loaded after a restart and is removed after the delay', () => {
    const restarted = new BrokerWithDisk(brokerWithDeletedLog().files);
    expect(restarted.broker.state.idleLogs.size).toBe(0);
    restarted.note(advance(restarted.broker, DELAY_MS - 1));
    expect(restarted.folders()).toEqual([expect.stringMatching(FOLDER)]);
    restarted.note(advance(restarted.broker, 1));
    expect(restarted.folders()).toEqual([]);
  });
});
