import type { ConsumerView, PositionView, ProducerView } from '../../projection/clients/machines-view.ts';

/** Producers and consumers of the prepared picture. */
export function producers(zombie: boolean, arrived: number): ProducerView[] {
  const base = {
    process: 'running' as const,
    idempotent: true,
    maxInFlightPerConnection: 5,
    acknowledgedCount: 57 + arrived,
    failedCount: 0,
    lastError: null,
    transactionState: null,
  };
  return [
    {
      ...base,
      host: 'producer-1',
      name: 'producer-1',
      acks: -1,
      topic: 'orders',
      inFlightCount: 2,
      compression: null,
      waitingRecordCount: 3,
      waitsFor: [],
      leaders: [{ key: 'orders-0', leader: zombie ? 1 : 2, leaderEpoch: zombie ? 3 : 4 }],
    },
    {
      ...base,
      host: 'producer-2',
      name: 'producer-2',
      acks: 1,
      topic: 'payments',
      inFlightCount: 1,
      compression: null,
      waitingRecordCount: 1,
      waitsFor: [],
      leaders: [{ key: 'payments-0', leader: 3, leaderEpoch: 2 }],
    },
  ];
}

export function consumers(arrived: number): ConsumerView[] {
  const application = {
    status: 'polling',
    isPaused: false,
    waitingCount: 0,
    processingMs: 0,
    failEvery: 0,
    commit: 'auto',
    processedCount: 0,
    failedCount: 0,
  } as const;
  const base = {
    process: 'running',
    group: null,
    member: null,
    application,
    isolation: 'read_uncommitted',
    consumedCount: 16,
  } as const;
  return [
    {
      ...base,
      host: 'consumer-1',
      name: 'consumer-1',
      positions: [
        reads('orders-0', { position: 16 + arrived, highWatermark: 16 + arrived, leader: 2 }),
        reads('orders-1', { position: 14, highWatermark: 14, leader: 3 }),
      ],
    },
    {
      ...base,
      host: 'consumer-2',
      name: 'consumer-2',
      positions: [
        reads('payments-0', { position: 7, highWatermark: 9, leader: 3 }),
        reads('payments-1', { position: 17, highWatermark: 17, leader: 2 }),
      ],
    },
    {
      ...base,
      host: 'consumer-3',
      name: 'consumer-3',
      positions: [reads('orders-0', { position: 12, highWatermark: 16, leader: 2 })],
    },
  ];
}

function reads(
  key: string,
  at: { readonly position: number; readonly highWatermark: number; readonly leader: number },
): PositionView {
  return { key, committed: null, lag: at.highWatermark - at.position, isPaused: false, ...at };
}
