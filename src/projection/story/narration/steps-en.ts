import { pluralize } from '../../words-en.ts';
import { brokers } from './situation-en.ts';

/** English strings for the steps of a failover, and for the events that the narrator words differently. */
export const stepsEn = {
  foundLeader: (producer: string, id: number) => `${producer} finds the new leader, broker ${id}.`,
  foundLeaderDetail: {
    waiting: 'It asked a broker for metadata, and now sends its records there.',
    yours: 'It asked a broker for metadata, and sends your unacknowledged record there.',
  },
  truncated: (id: number, count: number) =>
    `Broker ${id} is back, and has truncated ${pluralize(count, 'record')} that the leader does not have.`,
  truncatedDetail: (offset: number) =>
    `Its log diverged from the leader’s at offset ${offset}. From there it fetches the leader’s records.`,
  asksToAdd: (id: number) => `Broker ${id} has caught up, so the leader asks to add it to the ISR.`,
  controllerRemoves: (ids: readonly number[]) =>
    `The session of ${brokers(ids)} has ended, so the controller shrinks the ISR and tells the leader.`,
  asksToRemove: (ids: readonly number[]) =>
    `The leader has waited for replica.lag.time.max.ms, and asks to remove ${brokers(ids)} from the ISR.`,
  machine: (host: string, brokerId: number | null, controllerId: number | null) =>
    brokerId !== null ? `Broker ${brokerId}` : controllerId !== null ? `Controller ${controllerId}` : host,
  stopped: (name: string) => `${name} has stopped.`,
  crashed: (name: string) => `${name} stopped with an error.`,
  compacted: (key: string) => `The log cleaner compacted ${key}.`,
  compactedDetail: 'In the closed segments it keeps the latest record of each key. Offsets do not change.',
};
