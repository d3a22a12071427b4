import { FIXTURE_NOW_US } from '../../testing/fixtures/fixture-view.ts';
import type { FlowMessage, FlowView } from '../../projection/flow/flow-view.ts';

const TRAVEL_US = 110_000;

function agoUs(ms: number): number {
  return FIXTURE_NOW_US - ms * 1000;
}

const SENT: readonly (readonly [
  agoMs: number,
  message: Pick<FlowMessage, 'kind' | 'from' | 'to' | 'said' | 'fate'>,
])[] = [
  [1300, { kind: 'produce', from: 'producer-1', to: 'b1', said: { type: 'produce', recordCount: 2 }, fate: 'lost' }],
  [
    1100,
    {
      kind: 'control',
      from: 'b2',
      to: 'b3',
      said: { type: 'request', api: 'LeaderAndIsr', leaderEpoch: 4 },
      fate: 'taken',
    },
  ],
  [920, { kind: 'produce', from: 'producer-1', to: 'b2', said: { type: 'produce', recordCount: 2 }, fate: 'taken' }],
  [780, { kind: 'fetch', from: 'b3', to: 'b2', said: { type: 'fetch', offset: 17 }, fate: 'taken' }],
  [620, { kind: 'data', from: 'b2', to: 'b3', said: { type: 'records', first: 17, last: 18 }, fate: 'taken' }],
  [460, { kind: 'fetch', from: 'b3', to: 'b2', said: { type: 'fetch', offset: 19 }, fate: 'taken' }],
  [300, { kind: 'produce', from: 'b2', to: 'producer-1', said: { type: 'acknowledged', offset: 17 }, fate: 'taken' }],
  [50, { kind: 'fetch', from: 'consumer-1', to: 'b2', said: { type: 'fetch', offset: 16 }, fate: 'underWay' }],
];

/** The first write to a new leader: a lost message, a reign, a wait in the purgatory, and something on its way. */
export const PREPARED_FLOW: FlowView = {
  focus: 'orders-0',
  stretches: [{ fromUs: agoUs(1400), toUs: FIXTURE_NOW_US, folded: null }],
  messages: SENT.map(([ms, message], id) => ({
    ...message,
    id,
    sentUs: agoUs(ms),
    arrivesUs: agoUs(ms) + TRAVEL_US,
    weight: 5,
  })),
  unseenCount: 0,
  reigns: [{ host: 'b2', leaderEpoch: 4, fromUs: agoUs(1100), toUs: null, staleFromUs: null }],
  waits: [{ id: 2, host: 'b2', kind: 'produce', fromUs: agoUs(920) + TRAVEL_US, toUs: agoUs(300) }],
  marks: [{ key: 'killed', column: 'b1', host: 'b1', atUs: agoUs(1340), event: { type: 'ProcessKilled' } }],
  downtimes: [{ host: 'b1', fromUs: agoUs(1340), toUs: null }],
  hasEarlier: false,
};
