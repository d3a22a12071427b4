import { required, unreachable } from '../../../engine/kernel/assert.ts';
import type { HostName } from '../../../engine/kernel/units.ts';
import { brokerIdOf, type Servers } from '../../../engine/metadata/hosts.ts';
import type { RecordFate } from '../../record-fate-view.ts';
import type { recordEn } from './record-en.ts';
import type { ReportText } from './report.ts';

/** Words the fate of the user's record for the narrator and its card. Returns null while the record is on its usual way. */
export function describeFate(fate: RecordFate, servers: Servers, strings: typeof recordEn): ReportText | null {
  const idOf = (host: HostName): number => required(brokerIdOf(servers, host), 'a leader to be a broker');
  switch (fate.kind) {
    case 'sending':
      return null;
    case 'stored':
      return fate.survival === null
        ? null
        : {
            headline: strings.survived,
            detail: strings.survivedDetail[fate.survival.reason](idOf(fate.survival.leader)),
          };
    case 'duplicated':
      return { headline: strings.duplicated(fate.offsets.length), detail: strings.duplicatedDetail(fate.offsets) };
    case 'failed': {
      const [offset] = fate.offsets;
      const sequel = offset === undefined ? strings.notRetried : strings.storedAnyway(offset);
      return { headline: strings.failed, detail: `${strings.failedDetail(fate.error)} ${sequel}` };
    }
    case 'deleted':
      return { headline: strings.deleted, detail: '' };
    case 'lost': {
      if (fate.cause === 'producerStopped')
        return { headline: strings.lostWithProducer, detail: strings.lostWithProducerDetail };
      if (fate.cause === 'neverAppended') return { headline: strings.lostUnnoticed, detail: strings.neverAppended };
      const [broker, leader] = [idOf(fate.broker), idOf(fate.leader)];
      const how = broker === leader ? strings.restartedWithout(broker) : strings.tookOverWithout(broker, leader);
      return {
        headline: fate.acks === 0 ? strings.lostUnnoticed : strings.lostAcknowledged,
        detail: `${how} ${strings.notSentAgain[fate.acks === -1 ? 'all' : fate.acks]}`,
      };
    }
    default:
      return unreachable(fate);
  }
}
