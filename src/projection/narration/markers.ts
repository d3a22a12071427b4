import type { EventView, DisplayEvent } from '../view.ts';
import type { Language } from './sentence.ts';
import { controllerIdOf, idList, isrChange, partitionName, registeredBroker } from './format.ts';
import { brokerIdOf, type Servers } from '../../engine/metadata/hosts.ts';
import { offsetResetIn } from '../processing/incidents.ts';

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
  const marker = markerSpec(entry.event, machineName(servers, entry.host));
  return marker === null
    ? null
    : { shape: marker.shape, tone: marker.tone, weight: marker.weight, label: marker.words[language] };
}

const REQUEST_FAULTS = {
  dropRequest: { en: 'Request lost', ko: '요청 유실' },
  dropResponse: { en: 'Response lost', ko: '응답 유실' },
  delayRequest: { en: 'Request delayed', ko: '요청 지연' },
  delayResponse: { en: 'Response delayed', ko: '응답 지연' },
  error: { en: 'Request failed', ko: '요청 실패' },
} as const;

interface MarkerSpec {
  readonly shape: MarkerShape;
  readonly tone: MarkerTone;
  readonly weight: number;
  readonly words: LocalizedText;
}

function markerSpec(event: DisplayEvent, who: MachineName): MarkerSpec | null {
  switch (event.type) {
    case 'ProcessKilled':
      return faultMarker({ en: `${who.en} killed`, ko: `${who.ko} 강제 종료` });
    case 'ProcessStopping':
      return faultMarker({ en: `${who.en} stopped`, ko: `${who.ko} 종료` });
    case 'ProcessPaused':
      return faultMarker({ en: `${who.en} paused`, ko: `${who.ko} 일시 정지` });
    case 'PoweredOff':
      return faultMarker({ en: `${who.en} lost power`, ko: `${who.ko} 전원 끔` });
    case 'ZoneFailed':
      return faultMarker(
        event.action === 'powerOff'
          ? { en: `Zone ${event.rack} lost power`, ko: `영역 ${event.rack} 정전` }
          : { en: `Zone ${event.rack} isolated`, ko: `영역 ${event.rack} 격리` },
      );
    case 'ZoneRestored':
      return {
        shape: 'plus',
        tone: 'isr',
        weight: 7,
        words: { en: `Zone ${event.rack} restored`, ko: `영역 ${event.rack} 복구` },
      };
    case 'SiteReloaded':
      return { ...faultMarker({ en: 'Cluster lost power', ko: '클러스터 전체 정전' }), weight: 11 };
    case 'LinkCut':
      return faultMarker({
        en: `Link ${who.host} – ${event.to} cut`,
        ko: `${who.host} – ${event.to} 연결 끊김`,
      });
    case 'LinksCut':
      return faultMarker({ en: `${who.en} isolated`, ko: `${who.ko} 격리` });
    case 'LinksHealed':
      return {
        shape: 'plus',
        tone: 'isr',
        weight: 7,
        words: { en: `${who.en} reconnected`, ko: `${who.ko} 연결 복구` },
      };
    case 'FaultTriggered':
      return faultMarker(
        event.action === 'dropResponse' && event.acknowledged.length > 0
          ? { en: 'Acknowledgment lost', ko: 'ack 유실' }
          : REQUEST_FAULTS[event.action],
      );
    case 'DiskFilled':
      return faultMarker({ en: `${who.en} disk full`, ko: `${who.ko} 디스크 가득` });
    case 'DiskBroken':
      return faultMarker({ en: `${who.en} disk failed`, ko: `${who.ko} 디스크 고장` });
    case 'DiskReplaced':
      return faultMarker({ en: `${who.en} disk replaced`, ko: `${who.ko} 디스크 교체` });
    case 'DiskSlowed':
      return event.factor === 1 ? null : faultMarker({ en: `${who.en} disk slow`, ko: `${who.ko} 느린 디스크` });
    case 'PageCorrupted':
      return faultMarker({ en: `${who.en} bit rot`, ko: `${who.ko} 비트 손상` });
    case 'DiskFreed':
    case 'DiskHealed':
      return {
        shape: 'plus',
        tone: 'isr',
        weight: 7,
        words: { en: `${who.en} disk restored`, ko: `${who.ko} 디스크 복구` },
      };
    case 'ProcessStarting':
      return event.incarnation <= 1
        ? null
        : { shape: 'plus', tone: 'isr', weight: 8, words: { en: `${who.en} started`, ko: `${who.ko} 시작` } };
    case 'ProcessResumed':
      return { shape: 'plus', tone: 'isr', weight: 8, words: { en: `${who.en} resumed`, ko: `${who.ko} 재개` } };
    case 'LinkHealed':
      return {
        shape: 'plus',
        tone: 'isr',
        weight: 7,
        words: {
          en: `Link ${who.host} – ${event.to} restored`,
          ko: `${who.host} – ${event.to} 연결 복구`,
        },
      };
    default:
      return clusterMarker(event, who);
  }
}

function clusterMarker(event: DisplayEvent, who: MachineName): MarkerSpec | null {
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
          en: `${partitionName(event)} leader: broker ${event.leader}`,
          ko: `${partitionName(event)} 리더: 브로커 ${event.leader}`,
        },
      };
    case 'IsrChanged':
      return isrMarker(isrChange(event));
    case 'ControllerElected':
      return {
        shape: 'diamond',
        tone: 'control',
        weight: 6,
        words: { en: `Controller: broker ${event.brokerId}`, ko: `컨트롤러: 브로커 ${event.brokerId}` },
      };
    case 'ControlRequestRefused':
      return {
        shape: 'minus',
        tone: 'out',
        weight: 6,
        words: {
          en: `Stale controller ${event.controllerId} rejected`,
          ko: `이전 컨트롤러 ${event.controllerId} 거부`,
        },
      };
    case 'ZooKeeperLeaderEstablished':
      return {
        shape: 'diamond',
        tone: 'control',
        weight: 5,
        words: { en: `zk${event.server} elected`, ko: `zk${event.server} 리더` },
      };
    case 'ZooKeeperSessionClosed':
      return event.expired && registeredBroker(event) !== null
        ? {
            shape: 'minus',
            tone: 'out',
            weight: 7,
            words: {
              en: `Broker ${registeredBroker(event)} session expired`,
              ko: `브로커 ${registeredBroker(event)} 세션 만료`,
            },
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
        words: {
          en: `Broker ${idList(event.brokerIds, '?')} offline`,
          ko: `브로커 ${idList(event.brokerIds, '?')} 오프라인`,
        },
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
        words: { en: `${who.en} truncated to ${event.to}`, ko: `${who.ko}: ${event.to}부터 잘라냄` },
      };
    case 'SegmentsDeleted':
      return { shape: 'dot', tone: 'plain', weight: 3, words: { en: 'Old records deleted', ko: '오래된 레코드 삭제' } };
    case 'LogCleaned':
      return { shape: 'dot', tone: 'plain', weight: 3, words: { en: 'Log compacted', ko: '로그 컴팩션' } };
    default:
      return quorumMarker(event) ?? topicOrClientMarker(event);
  }
}

function quorumMarker(event: DisplayEvent): MarkerSpec | null {
  switch (event.type) {
    case 'ControllerActivated':
      return {
        shape: 'diamond',
        tone: 'control',
        weight: 6,
        words: { en: `Controller ${event.nodeId} active`, ko: `액티브 컨트롤러 ${event.nodeId}` },
      };
    case 'ControllerDeactivated':
      return {
        shape: 'minus',
        tone: 'out',
        weight: 5,
        words: { en: `Controller ${event.nodeId} resigned`, ko: `컨트롤러 ${event.nodeId} 사임` },
      };
    case 'BrokerFenced':
      return {
        shape: 'minus',
        tone: 'out',
        weight: 7,
        words: { en: `Broker ${event.brokerId} fenced`, ko: `브로커 ${event.brokerId} 펜싱됨` },
      };
    case 'BrokerUnfenced':
      return {
        shape: 'plus',
        tone: 'isr',
        weight: 4,
        words: { en: `Broker ${event.brokerId} unfenced`, ko: `브로커 ${event.brokerId} 펜싱 해제됨` },
      };
    default:
      return null;
  }
}

function topicOrClientMarker(event: DisplayEvent): MarkerSpec | null {
  switch (event.type) {
    case 'TopicCreated':
      return {
        shape: 'plus',
        tone: 'plain',
        weight: 6,
        words: { en: `Topic ${event.topic}`, ko: `토픽 ${event.topic}` },
      };
    case 'PartitionsAdded':
      return {
        shape: 'plus',
        tone: 'plain',
        weight: 6,
        words: { en: `${event.topic} expanded`, ko: `${event.topic} 파티션 추가` },
      };
    case 'TopicDeletionQueued':
      return {
        shape: 'minus',
        tone: 'out',
        weight: 6,
        words: { en: `Delete ${event.topic}`, ko: `${event.topic} 삭제` },
      };
    case 'TopicDeletionHalted':
      return { shape: 'dot', tone: 'out', weight: 5, words: { en: 'Deletion waiting', ko: '삭제 대기' } };
    case 'TopicDeleted':
      return {
        shape: 'cross',
        tone: 'out',
        weight: 6,
        words: { en: `${event.topic} deleted`, ko: `${event.topic} 삭제됨` },
      };
    case 'ReassignmentStarted':
      return {
        shape: 'diamond',
        tone: 'control',
        weight: 6,
        words: { en: `Reassigning ${partitionName(event)}`, ko: `${partitionName(event)} 재할당` },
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
        words: { en: `${event.groupId} rebalancing`, ko: `${event.groupId} 리밸런스` },
      };
    case 'TransactionAborted':
      return { shape: 'cross', tone: 'plain', weight: 4, words: { en: 'Transaction aborted', ko: '트랜잭션 중단' } };
    case 'RecordsFailed':
      if (event.error === 'TransactionAbortedException') return null;
      return { shape: 'cross', tone: 'out', weight: 6, words: { en: event.error, ko: event.error } };
    case 'CommandRefused':
      return { shape: 'cross', tone: 'out', weight: 6, words: { en: 'Rejected', ko: '거부됨' } };
    default:
      return applicationMarker(event);
  }
}

function applicationMarker(event: DisplayEvent): MarkerSpec | null {
  const dot = (weight: number, en: string, ko = en): MarkerSpec => ({
    shape: 'dot',
    tone: 'plain',
    weight,
    words: { en, ko },
  });
  if (event.type === 'TransactionCommitted') return dot(2, 'Commit', '커밋');
  if (event.type === 'GroupMemberAdded') return dot(4, `${event.clientId} joined`, `${event.clientId} 참여`);
  if (event.type === 'ProducerReplaced' && event.acks !== event.previousAcks)
    return dot(6, `acks=${event.acks < 0 ? 'all' : event.acks}`);
  if (event.type === 'ProducerFailed' && /fenced/i.test(event.error))
    return { ...dot(7, `${event.client} fenced`, `${event.client} 펜싱됨`), shape: 'minus', tone: 'out' };
  return offsetResetIn(event) === null ? null : dot(7, 'Offset reset', '오프셋 재설정');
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
      words: {
        en: `Broker ${idList(change.removed, '?')} left ISR`,
        ko: `브로커 ${idList(change.removed, '?')} ISR 제외`,
      },
    };
  if (change.added.length > 0)
    return {
      shape: 'plus',
      tone: 'isr',
      // A broker often rejoins right after it starts or resumes, and the merged marker shows the outcome.
      weight: 9,
      words: {
        en: `Broker ${idList(change.added, '?')} joined ISR`,
        ko: `브로커 ${idList(change.added, '?')} ISR 합류`,
      },
    };
  return null;
}

function faultMarker(words: LocalizedText): MarkerSpec {
  return { shape: 'cross', tone: 'out', weight: FAULT_WEIGHT, words };
}

interface MachineName extends LocalizedText {
  readonly host: string;
}

/** Returns a machine's name in both languages: "Broker 1", "Controller 101", or else its host name. */
function machineName(servers: Servers, host: string): MachineName {
  const brokerId = brokerIdOf(servers, host);
  if (brokerId !== null) return { host, en: `Broker ${brokerId}`, ko: `브로커 ${brokerId}` };
  const nodeId = controllerIdOf(servers, host);
  return nodeId === null
    ? { host, en: host, ko: host }
    : { host, en: `Controller ${nodeId}`, ko: `컨트롤러 ${nodeId}` };
}
