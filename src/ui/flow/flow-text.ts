import type { FlowMarker, FlowMessage, MessageSummary } from '../../projection/flow/flow-view.ts';
import { markerOf, type Marker } from '../../projection/narration/markers.ts';
import type { Language } from '../../projection/narration/sentence.ts';
import { offsetRange, registeredBroker } from '../../projection/narration/format.ts';
import type { Dictionary } from '../i18n/en.ts';
import type { Servers } from '../../engine/metadata/hosts.ts';

/** Returns a short label for a message's content. */
export function summaryText({ flow }: Pick<Dictionary, 'flow'>, said: MessageSummary): string {
  switch (said.type) {
    case 'produce':
      return flow.produce(said.recordCount);
    case 'acknowledged':
      return flow.acknowledged(said.offset < 0 ? '' : String(said.offset)).trim();
    case 'refused':
      return said.error;
    case 'fetch':
      return flow.fetch(said.offset === null ? '' : String(said.offset)).trim();
    case 'records':
      return flow.records(offsetRange(said.first, said.last + 1), said.last - said.first + 1);
    case 'noRecords':
      return said.highWatermark === null || said.highWatermark < 0 ? flow.nothingNew : `HW ${said.highWatermark}`;
    case 'leaderIs':
      return said.isStale ? flow.staleLeaderIs(said.leader) : flow.leaderIs(said.leader);
    case 'request':
      return said.leaderEpoch === null ? said.api : flow.inEpoch(said.api, said.leaderEpoch);
    case 'answer':
      return `${said.api} ✓`;
    case 'znode':
      return `${said.op} ${shortPath(said.path)}`.trim();
    case 'watch':
      return flow.changed(shortPath(said.path));
    case 'zooKeeper':
      return said.text;
  }
}

/** Shortens `/brokers/topics/orders/partitions/0/state` to `orders-0 state`. */
export function shortPath(path: string): string {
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
  const said = (text: string): MarkStyle | null =>
    marker === null ? null : { shape: marker.shape, tone: marker.tone, text };
  switch (event.type) {
    case 'BecameLeader':
      return {
        shape: 'crown',
        tone: 'leader',
        text: flow.marks.leads(`${event.topic}-${event.partition}`, event.leaderEpoch),
      };
    case 'ProcessKilled':
      return said(flow.marks.killed);
    case 'ProcessPaused':
      return said(flow.marks.paused);
    case 'ProcessResumed':
      return said(flow.marks.resumed);
    case 'ProcessStarting':
      return said(flow.marks.starts);
    case 'ZooKeeperSessionClosed':
      return said(flow.marks.sessionExpired(String(registeredBroker(event) ?? '')));
    default:
      return said(marker?.label ?? '');
  }
}

/** Describes a message in one line for the accessible list. */
export function messageLine(
  words: Pick<Dictionary, 'flow'>,
  message: FlowMessage,
  nameOf: (column: string) => string,
): string {
  const { flow } = words;
  const fate = message.fate === 'taken' ? '' : `, ${flow.fates[message.fate]}`;
  return `${summaryText(words, message.said)}, ${flow.route(nameOf(message.from), nameOf(message.to))}${fate}`;
}
