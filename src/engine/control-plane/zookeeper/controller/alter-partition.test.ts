import { describe, expect, test } from 'vitest';
import { errorName } from '../../../protocol/errors.ts';
import {
  alterPartitionRequest,
  alterPartitionRequestPartitionData,
  alterPartitionRequestTopicData,
  type AlterPartitionRequestPartitionData,
} from '../../../protocol/generated/alter-partition-request.ts';
import {
  responseOf,
  sendRequest,
  killBrokers,
  newTestController,
  stateOf,
  requestsSentTo,
  type TestController,
} from './controller.test-support.ts';

const EPOCH = 5;

/** Creates a controller on broker 1. Broker 2 leads orders-0 in epoch 5 with ISR [2, 3]. */
function newController(state: object = {}): TestController {
  return newTestController(
    [1, 2, 3],
    { orders: [[2, 3, 1]] },
    { 'orders-0': { leader: 2, leader_epoch: EPOCH, isr: [2, 3], ...state } },
  );
}

interface IsrChange extends Partial<AlterPartitionRequestPartitionData> {
  readonly by?: number;
  readonly brokerEpoch?: number;
  readonly topicId?: string;
}

let requestId = 100;

/** The id that every topic of a test controller has. */
const ORDERS_ID = '000102030405060708090a0b0c0d0e0f';

/** Sends AlterPartition and returns the top-level error, the partition's error, or NONE. */
function alter(
  controller: TestController,
  isr: readonly number[],
  { by = 2, brokerEpoch, topicId = ORDERS_ID, ...fields }: IsrChange = {},
): string {
  const newIsrWithEpochs = isr.map((brokerId) => ({ brokerId, brokerEpoch: -1 }));
  const partition = alterPartitionRequestPartitionData({
    partitionIndex: 0,
    leaderEpoch: EPOCH,
    partitionEpoch: 0,
    newIsrWithEpochs,
    ...fields,
  });
  const epoch = brokerEpoch ?? controller.znodes[`/brokers/ids/${by}`]?.czxid ?? 0;
  requestId += 1;
  const topics = [alterPartitionRequestTopicData({ topicId, partitions: [partition] })];
  sendRequest(
    controller,
    requestId,
    'AlterPartition',
    alterPartitionRequest({ brokerId: by, brokerEpoch: epoch, topics }),
  );
  const response = responseOf(controller, requestId, 'AlterPartition');
  // The response must echo the requested topic id.
  if (response?.errorCode === 0) expect(response.topics.map((topic) => topic.topicId)).toEqual([topicId]);
  return errorName(
    response?.errorCode === 0 ? (response.topics[0]?.partitions[0]?.errorCode ?? -99) : (response?.errorCode ?? -99),
  );
}

describe('AlterPartition', () => {
  test('writes the ISR, bumps only the partition epoch and notifies all brokers', () => {
    const controller = newController();
    expect(alter(controller, [2, 3, 1])).toBe('NONE');
    expect(stateOf(controller, 'orders-0')).toMatchObject({ leader: 2, leader_epoch: EPOCH, isr: [2, 3, 1] });
    expect(responseOf(controller, requestId, 'AlterPartition')?.topics[0]?.partitions[0]).toMatchObject({
      isr: [2, 3, 1],
      leaderEpoch: EPOCH,
      partitionEpoch: 1,
    });
    expect([1, 2, 3].map((id) => requestsSentTo(controller, id))).toEqual(
      [1, 2, 3].map(() => ['UpdateMetadata brokers 1,2,3 orders-0 offline none']),
    );
  });

  test('returns STALE_BROKER_EPOCH for an unknown broker or a different broker epoch', () => {
    const controller = newController();
    expect(alter(controller, [2], { by: 9 })).toBe('STALE_BROKER_EPOCH');
    expect(alter(controller, [2], { brokerEpoch: 1 })).toBe('STALE_BROKER_EPOCH');
    expect(controller.written).toEqual([]);
  });

  test.each<[string, IsrChange, string]>([
    ['an older leader epoch', { leaderEpoch: EPOCH - 1 }, 'FENCED_LEADER_EPOCH'],
    ['a newer leader epoch: somebody else is the controller', { leaderEpoch: EPOCH + 1 }, 'NOT_CONTROLLER'],
    ['a newer partition epoch', { partitionEpoch: 1 }, 'NOT_CONTROLLER'],
    ['a topic that is not there any more', { topicId: 'f'.repeat(32) }, 'UNKNOWN_TOPIC_ID'],
    [
      'a leader that would recover again',
      { leaderRecoveryState: 1, newIsrWithEpochs: [{ brokerId: 2, brokerEpoch: -1 }] },
      'INVALID_REQUEST',
    ],
  ])('rejects a request with %s and writes nothing', (_, wish, error) => {
    const controller = newController();
    expect(alter(controller, [2], wish)).toBe(error);
    expect(controller.written).toEqual([]);
  });

  test('rejects an older partition epoch unless the ISR already matches', () => {
    const controller = newController();
    alter(controller, [2]);
    expect(alter(controller, [2, 3])).toBe('INVALID_UPDATE_VERSION');
    expect(alter(controller, [2])).toBe('NONE');
    expect(controller.written).toEqual([]);
    expect(responseOf(controller, requestId, 'AlterPartition')?.topics[0]?.partitions[0]?.partitionEpoch).toBe(1);
  });

  test('rejects an ISR member that is dead or shutting down', () => {
    const controller = newController();
    killBrokers(controller, [1]);
    expect(alter(controller, [2, 3, 1])).toBe('INELIGIBLE_REPLICA');
    sendRequest(controller, 7, 'ControlledShutdown', { brokerId: 3, brokerEpoch: -1 });
    const { leader_epoch: leaderEpoch } = stateOf(controller, 'orders-0') as { leader_epoch: number };
    expect(alter(controller, [2, 3], { leaderEpoch, partitionEpoch: 1 })).toBe('INELIGIBLE_REPLICA');
  });

  test('clears the recovery state on the first request after an unclean election', () => {
    const controller = newController({ isr: [2], leader_recovery_state: 1 });
    expect(alter(controller, [2, 3], { leaderRecoveryState: 1 })).toBe('INVALID_REQUEST');
    expect(alter(controller, [2, 3])).toBe('NONE');
    expect(stateOf(controller, 'orders-0')).not.toHaveProperty('leader_recovery_state');
  });
});
