import type { FlowMarker, FlowMessage, MessageSummary } from '../../projection/flow/flow-view.ts';
import { markerOf, type Marker } from '../../projection/narration/markers.ts';
import { offsetRange, registeredBroker } from '../../projection/narration/format.ts';
import type { Dictionary } from '../i18n/en.ts';
import type { Servers } from '../../engine/metadata/hosts.ts';
import type { Language } from '../../engine/kernel/language.ts';

/** Returns a short label for a message's content. */
export function summaryText({ flow }: Pick<Dictionary, 'flow'>, summary: MessageSummary): string {
  switch (summary.type) {
    case 'produce':
      return flow.produce(summary.recordCount);
    case 'acknowledged':
      return flow.acknowledged(summary.offset < 0 ? '' : String(summary.offset)).trim();
    case 'refused':
      return summary.error;
    case 'fetch':
      return flow.fetch(summary.offset === null ? '' : String(summary.offset)).trim();
    case 'records':
      return flow.records(offsetRange(summary.first, summary.last + 1), summary.last - summary.first + 1);
    case 'noRecords':
      return summary.highWatermark === null || summary.highWatermark < 0
        ? flow.nothingNew
        : `HW ${summary.highWatermark}`;
    case 'leaderIs':
      return summary.isStale ? flow.staleLeaderIs(summary.leader) : flow.leaderIs(summary.leader);
    case 'request':
      return summary.leaderEpoch === null ? summary.api : flow.inEpoch(summary.api, summary.leaderEpoch);
    case 'answer':
      return `${summary.api} ✓`;
    case 'znode':
      return `${summary.op} ${shortPath(summary.path)}`.trim();
    case 'watch':
      return flow.changed(shortPath(summary.path));
    case 'zooKeeper':
      return summary.text;
  }
}

/** Shortens `/brokers/topics/orders/partitions/0/state` to `orders-0 state`. */
function shortPath(path: string): string {
  const [, topic, partition] = /^\/brokers\/topics\/([^/]+)\/partitions\/(\d+)\/state$/.exec(path) ?? [];
  return topic === undefined ? path : `${topic}-${partition ?? ''} state`;
}

export type MarkStyle = Pick<Marker, 'shape' | 'tone'> & { readonly text: string };

/** Returns an event's label and style, or null if it has none. The column header identifies the node. */
export function markStyle(
  servers: Servers,
  { flow }: Pick<Dictionary, 'flow'>,
  language: Language,
  { event, host }: FlowMarker,
): MarkStyle | null {
  const marker = markerOf(servers, language, { event, host });
  const summary = (text: string): MarkStyle | null =>
    marker === null ? null : { shape: marker.shape, tone: marker.tone, text };
  switch (event.type) {
    case 'BecameLeader':
      return {
        shape: 'crown',
        tone: 'leader',
        text: flow.marks.leads(`${event.topic}-${event.partition}`, event.leaderEpoch),
      };
    case 'ProcessKilled':
      return summary(flow.marks.killed);
    case 'ProcessPaused':
      return summary(flow.marks.paused);
    case 'ProcessResumed':
      return summary(flow.marks.resumed);
    case 'ProcessStarting':
      return summary(flow.marks.starts);
    case 'ZooKeeperSessionClosed':
      return summary(flow.marks.sessionExpired(String(registeredBroker(event) ?? '')));
    default:
      return summary(marker?.label ?? '');
  }
}

/** Describes a message in one line for the accessible list. */
export function messageLine(
  strings: Pick<Dictionary, 'flow'>,
  message: FlowMessage,
  nameOf: (column: string) => string,
): string {
  const { flow } = strings;
  const deliveryStatus = message.deliveryStatus === 'taken' ? '' : `, ${flow.fates[message.deliveryStatus]}`;
  return `${summaryText(strings, message.summary)}, ${flow.route(nameOf(message.from), nameOf(message.to))}${deliveryStatus}`;
}
