import type { EventView, DisplayEvent } from '../view.ts';
import type { Language } from './sentence.ts';
import { idList, isrChange, partitionName, registeredBroker } from './format.ts';
import { brokerIdOf, type Servers } from '../../engine/metadata/hosts.ts';

/**
 * Markers differ by shape as well as colour: a cross for faults, a crown for leaders, a diamond for controllers, minus,
 * plus, and a dot for the rest.
 */
export type MarkerShape = 'cross' | 'crown' | 'minus' | 'plus' | 'diamond' | 'dot';
export type MarkerTone = 'out' | 'isr' | 'leader' | 'control' | 'plain';

export interface Marker {
  readonly shape: MarkerShape;
  readonly tone: MarkerTone;
  /** A short label for the timeline. */
  readonly label: string;
  /** When two markers overlap, the one with the higher weight is shown. */
  readonly weight: number;
}

/** The weight of injected faults, which outrank the events that they cause. */
export const FAULT_WEIGHT = 10;

type LocalizedText = Readonly<Record<Language, string>>;

/** Returns an event's timeline marker, or null if it has none. */
export function markerOf(
  servers: Servers,
  language: Language,
  entry: Pick<EventView, 'event' | 'host'>,
): Marker | null {
  const marker = markerSpec(servers, entry.event, shortHost(servers, entry.host));
  return marker === null
    ? null
    : { shape: marker.shape, tone: marker.tone, weight: marker.weight, label: marker.words[language] };
}

interface MarkerSpec {
  readonly shape: MarkerShape;
  readonly tone: MarkerTone;
  readonly weight: number;
  readonly words: LocalizedText;
}

function markerSpec(servers: Servers, event: DisplayEvent, who: string): MarkerSpec | null {
  switch (event.type) {
    case 'ProcessKilled':
      return faultMarker({ en: `kill ${who}`, ko: `${who} 강제 종료` });
    case 'ProcessStopping':
      return faultMarker({ en: `stop ${who}`, ko: `${who} 종료` });
    case 'ProcessPaused':
      return faultMarker({ en: `pause ${who}`, ko: `${who} 멈춤` });
    case 'PoweredOff':
      return faultMarker({ en: `power off ${who}`, ko: `${who} 전원 끔` });
    case 'SiteReloaded':
      return { ...faultMarker({ en: 'reload: power cut', ko: '새로 고침: 정전' }), weight: 11 };
    case 'LinkCut':
      return faultMarker({
        en: `cut ${who} – ${shortHost(servers, event.to)}`,
        ko: `${who} – ${shortHost(servers, event.to)} 끊음`,
      });
    case 'LinksCut':
      return faultMarker({ en: `cut off ${who}`, ko: `${who} 고립` });
    case 'LinksHealed':
      return { shape: 'plus', tone: 'isr', weight: 7, words: { en: `rejoin ${who}`, ko: `${who} 다시 이음` } };
    case 'DiskFilled':
      return faultMarker({ en: `disk of ${who} full`, ko: `${who} 디스크 가득` });
    case 'DiskBroken':
      return faultMarker({ en: `disk of ${who} fails`, ko: `${who} 디스크 고장` });
    case 'DiskSlowed':
      return event.factor === 1 ? null : faultMarker({ en: `slow disk of ${who}`, ko: `${who} 느린 디스크` });
    case 'PageCorrupted':
      return faultMarker({ en: `bit rot on ${who}`, ko: `${who} 비트 손상` });
    case 'DiskFreed':
    case 'DiskHealed':
      return { shape: 'plus', tone: 'isr', weight: 7, words: { en: `disk of ${who} works`, ko: `${who} 디스크 복구` } };
    case 'ProcessStarting':
      return event.incarnation <= 1
        ? null
        : { shape: 'plus', tone: 'isr', weight: 8, words: { en: `start ${who}`, ko: `${who} 시작` } };
    case 'ProcessResumed':
      return { shape: 'plus', tone: 'isr', weight: 8, words: { en: `resume ${who}`, ko: `${who} 재개` } };
    case 'LinkHealed':
      return {
        shape: 'plus',
        tone: 'isr',
        weight: 7,
        words: {
          en: `heal ${who} – ${shortHost(servers, event.to)}`,
          ko: `${who} – ${shortHost(servers, event.to)} 이음`,
        },
      };
    default:
      return clusterMarker(event, who);
  }
}

function clusterMarker(event: DisplayEvent, who: string): MarkerSpec | null {
  switch (event.type) {
    case 'LeaderElected':
      if (event.leader < 0)
        return {
          shape: 'minus',
          tone: 'out',
          weight: 7,
          words: { en: `${partitionName(event)} leaderless`, ko: `${partitionName(event)} 리더 없음` },
        };
      if (event.strategy === 'newPartition') return null;
      return {
        shape: 'crown',
        tone: 'leader',
        weight: 8,
        words: {
          en: `${event.leader} leads ${partitionName(event)}`,
          ko: `${partitionName(event)} 리더 ${event.leader}`,
        },
      };
    case 'IsrChanged':
      return isrMarker(isrChange(event));
    case 'ControllerElected':
      return {
        shape: 'diamond',
        tone: 'control',
        weight: 6,
        words: { en: `controller ${event.brokerId}`, ko: `컨트롤러 ${event.brokerId}` },
      };
    case 'ControlRequestRefused':
      return {
        shape: 'minus',
        tone: 'out',
        weight: 6,
        words: { en: `old controller ${event.controllerId} refused`, ko: `옛 컨트롤러 ${event.controllerId} 거절` },
      };
    case 'ZooKeeperLeaderEstablished':
      return {
        shape: 'diamond',
        tone: 'control',
        weight: 5,
        words: { en: `zk${event.server} leads`, ko: `zk${event.server} 리더` },
      };
    case 'ZooKeeperSessionClosed':
      return event.expired && registeredBroker(event) !== null
        ? {
            shape: 'minus',
            tone: 'out',
            weight: 7,
            words: { en: `session ${registeredBroker(event)} expired`, ko: `세션 ${registeredBroker(event)} 만료` },
          }
        : null;
    case 'ZooKeeperQuorumLost':
      return {
        shape: 'minus',
        tone: 'out',
        weight: 6,
        words: { en: `zk${event.server} out of quorum`, ko: `zk${event.server} 쿼럼 이탈` },
      };
    case 'BrokerFailureHandled':
      return {
        shape: 'minus',
        tone: 'out',
        weight: 5,
        words: { en: `${idList(event.brokerIds, '?')} gone`, ko: `${idList(event.brokerIds, '?')} 사라짐` },
      };
    case 'LogDirFailed':
      return {
        shape: 'minus',
        tone: 'out',
        weight: 7,
        words: { en: `${event.dir} offline`, ko: `${event.dir} 오프라인` },
      };
    case 'LogTruncated':
      return {
        shape: 'minus',
        tone: 'out',
        weight: 6,
        words: { en: `${who} truncates to ${event.to}`, ko: `브로커 ${who}: ${event.to}부터 삭제` },
      };
    case 'SegmentsDeleted':
      return { shape: 'dot', tone: 'plain', weight: 3, words: { en: 'old records go', ko: '오래된 레코드 삭제' } };
    case 'LogCleaned':
      return { shape: 'dot', tone: 'plain', weight: 3, words: { en: 'log cleaned', ko: '로그 컴팩션' } };
    default:
      return topicOrClientMarker(event);
  }
}

function topicOrClientMarker(event: DisplayEvent): MarkerSpec | null {
  switch (event.type) {
    case 'TopicCreated':
      return {
        shape: 'plus',
        tone: 'plain',
        weight: 6,
        words: { en: `topic ${event.topic}`, ko: `토픽 ${event.topic}` },
      };
    case 'PartitionsAdded':
      return {
        shape: 'plus',
        tone: 'plain',
        weight: 6,
        words: { en: `${event.topic} grows`, ko: `${event.topic} 늘어남` },
      };
    case 'TopicDeletionQueued':
      return {
        shape: 'minus',
        tone: 'out',
        weight: 6,
        words: { en: `delete ${event.topic}`, ko: `${event.topic} 삭제` },
      };
    case 'TopicDeletionHalted':
      return { shape: 'dot', tone: 'out', weight: 5, words: { en: 'deletion waits', ko: '삭제 대기' } };
    case 'TopicDeleted':
      return {
        shape: 'cross',
        tone: 'out',
        weight: 6,
        words: { en: `${event.topic} gone`, ko: `${event.topic} 사라짐` },
      };
    case 'ReassignmentStarted':
      return {
        shape: 'diamond',
        tone: 'control',
        weight: 6,
        words: { en: `${partitionName(event)} moves`, ko: `${partitionName(event)} 이동` },
      };
    case 'ReassignmentCompleted':
      return {
        shape: 'diamond',
        tone: 'isr',
        weight: 6,
        words: {
          en: `${partitionName(event)} on ${idList(event.replicas, '?')}`,
          ko: `${partitionName(event)}: ${idList(event.replicas, '?')}`,
        },
      };
    case 'GroupRebalanceStarted':
      return {
        shape: 'diamond',
        tone: 'control',
        weight: 5,
        words: { en: `${event.groupId} rebalances`, ko: `${event.groupId} 리밸런스` },
      };
    case 'TransactionAborted':
      return { shape: 'cross', tone: 'plain', weight: 4, words: { en: 'transaction aborted', ko: '트랜잭션 중단' } };
    case 'RecordsFailed':
      if (event.error === 'TransactionAbortedException') return null;
      return { shape: 'cross', tone: 'out', weight: 6, words: { en: event.error, ko: event.error } };
    case 'CommandRefused':
      return { shape: 'cross', tone: 'out', weight: 6, words: { en: 'refused', ko: '거절됨' } };
    default:
      return null;
  }
}

function isrMarker(change: {
  readonly removed: readonly number[];
  readonly added: readonly number[];
}): MarkerSpec | null {
  if (change.removed.length > 0)
    return {
      shape: 'minus',
      tone: 'out',
      weight: 5,
      words: { en: `ISR loses ${idList(change.removed, '?')}`, ko: `ISR에서 ${idList(change.removed, '?')} 빠짐` },
    };
  if (change.added.length > 0)
    return {
      shape: 'plus',
      tone: 'isr',
      weight: 5,
      words: { en: `ISR gains ${idList(change.added, '?')}`, ko: `ISR에 ${idList(change.added, '?')} 들어옴` },
    };
  return null;
}

function faultMarker(words: LocalizedText): MarkerSpec {
  return { shape: 'cross', tone: 'out', weight: FAULT_WEIGHT, words };
}

/** Returns `2` for broker 2, and the host name for any other machine. */
function shortHost(servers: Servers, host: string): string {
  const brokerId = brokerIdOf(servers, host);
  return brokerId === null ? host : String(brokerId);
}
