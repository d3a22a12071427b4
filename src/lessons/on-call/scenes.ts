import { unreachable } from '../../engine/kernel/assert.ts';
import { inEachLanguage, type LocalizedText } from '../../engine/kernel/language.ts';
import type { FocusView } from '../../projection/focus/focus-view.ts';
import { isCut } from '../../projection/lookup.ts';
import type { View } from '../../projection/view.ts';
import type { Target } from '../format/lesson.ts';
import type { CasePlan } from './plan-case.ts';

/** How the stage of a debrief shows a cause at the displayed time. */
export interface Scene {
  readonly level: 'partitions' | 'replicas';
  readonly partition: string;
  /** The cause and its effects, which the stage outlines and the headline is about. The first carries the note. */
  readonly targets: readonly Target[];
  /** What is wrong with the first target, if the stage draws no such thing. It is null while that is not so. */
  readonly note: LocalizedText | null;
  readonly hasProducer: boolean;
}

interface Displayed {
  readonly view: View;
  readonly focus: FocusView | null;
}

export function sceneOf({ causeId, cause }: CasePlan, { view, focus }: Displayed): Scene {
  const [first = '', second = ''] = cause.diagnosis.place;
  const broker = [first, second].find((name) => /^b\d$/.test(name)) ?? 'b1';
  const id = Number(broker.slice(1));
  // Broker 1 is the preferred leader of partition 0, and so on.
  const partition = `orders-${id - 1}`;
  const ofBrokers = { level: 'replicas', partition, note: null, hasProducer: true } as const;
  const ofConsumers = { level: 'partitions', partition, note: null, hasProducer: false } as const;
  const cutNote = isCut(view.links, first, second) ? linkIsCut(id) : null;
  switch (causeId) {
    case 'broker-link':
      return { ...ofBrokers, note: cutNote, targets: [`${partition}@${second}`, `link:${first}~${second}`] };
    case 'producer-link':
      return { ...ofBrokers, note: cutNote, targets: ['checkout', `link:${first}~${second}`, 'buffer:checkout'] };
    case 'failed-disk':
      return { ...ofBrokers, note: diskNote(view, broker), targets: [broker, `${partition}@${broker}`] };
    case 'dead-broker':
      return { ...ofBrokers, targets: [broker, `${partition}@${broker}`] };
    case 'throttle': {
      const other = `orders-${id % 3}`;
      const note = isThrottled(view) ? brokerConfig(view, (id % 3) + 1, 'leader.replication.throttled.rate') : null;
      return { ...ofBrokers, partition: other, note, targets: [`b${(id % 3) + 1}`, `${other}@${broker}`] };
    }
    case 'size-limit':
    case 'silent-rejection':
      return { ...ofBrokers, note: brokerConfig(view, id, 'message.max.bytes'), targets: [broker, 'checkout'] };
    case 'wrong-topic': {
      const topic = view.producers[0]?.topic ?? 'orders';
      const note = { en: `Sends to topic ${topic}`, ko: `${topic} 토픽으로 전송` };
      return { ...ofBrokers, note, targets: ['checkout'] };
    }
    case 'traffic': {
      const rate = focus?.buffers['checkout']?.recordsPerSecond;
      const note = rate === undefined ? null : { en: `${rate} orders a second`, ko: `초당 주문 ${rate}건` };
      return { ...ofConsumers, hasProducer: true, note, targets: ['checkout', 'lag:billing'] };
    }
    case 'slow-release':
      return { ...ofConsumers, note: timePerOrder(view), targets: ['billing-1', 'lag:billing'] };
    case 'poison-record': {
      const blocked = view.consumers.find(({ application }) => application.blockedAt?.key === first);
      const offset = blocked?.application.blockedAt?.offset;
      return {
        ...ofConsumers,
        partition: first,
        targets: [offset === undefined ? first : `record:${first}#${offset}`],
      };
    }
    case 'poll-interval': {
      const note = clientConfig(view, 'billing-1', 'max.poll.records');
      return { ...ofConsumers, note, targets: ['billing-1', 'group:billing', 'orders-0', 'orders-1', 'orders-2'] };
    }
    case 'retries': {
      const isSlow = view.links.some(
        ({ a, b, slow }) => slow && [a, b].includes('checkout') && [a, b].includes(broker),
      );
      const note = isSlow ? { en: `Slow link to broker ${id}`, ko: `브로커 ${id} 연결이 느림` } : null;
      return { ...ofConsumers, hasProducer: true, note, targets: ['checkout', partition] };
    }
    case 'shared-group':
      return {
        ...ofConsumers,
        note: clientConfig(view, 'analytics-1', 'group.id'),
        targets: ['analytics-1', 'members:billing'],
      };
    default:
      return unreachable(causeId);
  }
}

function linkIsCut(brokerId: number): LocalizedText {
  return { en: `Link to broker ${brokerId} is cut`, ko: `브로커 ${brokerId} 연결 끊김` };
}

function diskNote({ brokers }: View, host: string): LocalizedText | null {
  return (brokers.find((one) => one.host === host)?.disk.faults ?? null) !== null
    ? { en: 'Its disk has failed', ko: '디스크 고장' }
    : null;
}

function isThrottled({ topics }: View): boolean {
  return topics.some(({ configs }) => 'leader.replication.throttled.replicas' in configs);
}

function timePerOrder({ consumers }: View): LocalizedText | null {
  const ms = consumers.find(({ host }) => host === 'billing-1')?.application.processingMs;
  return ms === undefined ? null : { en: `${ms} ms for each order`, ko: `주문마다 ${ms}ms` };
}

function brokerConfig({ configs }: View, id: number, name: string): LocalizedText | null {
  return configText(name, configs.brokers.find(({ brokerId }) => brokerId === id)?.sources.dynamicBrokerConfigs[name]);
}

function clientConfig({ configs }: View, client: string, name: string): LocalizedText | null {
  return configText(`${client}: ${name}`, configs.clients.find((one) => one.name === client)?.configs[name]);
}

function configText(name: string, value: string | undefined): LocalizedText | null {
  return value === undefined ? null : inEachLanguage(() => `${name}=${value}`);
}
