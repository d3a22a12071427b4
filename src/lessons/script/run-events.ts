import type { InstantUs } from '../../engine/kernel/units.ts';
import type { TraceRecord } from '../../engine/machine/contract.ts';
import { koreanText } from '../../projection/narration/particles.ts';
import type { StepTime } from '../format/lesson.ts';

/** An event of a run that a step can wait for. */
export interface RunEvent {
  readonly at: StepTime;
  readonly atUs: InstantUs;
}

export function keyOfEvent({ event, when }: StepTime): string {
  return JSON.stringify([event, when]);
}

/** Keeps the first of each event after each step, because a wait ends at the first one. */
export function firstAfterEachStep(
  events: readonly RunEvent[],
  stepsUs: readonly (InstantUs | null)[],
): readonly RunEvent[] {
  const seen = new Set<string>();
  return events.filter(({ at, atUs }) => {
    const key = `${stepsUs.findLastIndex((stepUs) => stepUs !== null && stepUs <= atUs)} ${keyOfEvent(at)}`;
    return !seen.has(key) && seen.add(key);
  });
}

/** Returns what a trace event offers to attach a step to. `messages` are the values that the script sends. */
export function awaitedEventsOf({ event }: TraceRecord, messages: ReadonlySet<string>): readonly StepTime[] {
  if ('topic' in event && event.topic.startsWith('__')) return [];
  const [key, fields] =
    'topic' in event && 'partition' in event
      ? [`${event.topic}-${event.partition}`, ` topic=${event.topic} partition=${event.partition}`]
      : ['', ''];
  const on = (field: string, en: string, ko: string, when?: string): StepTime => ({
    // A pattern cannot hold a value with a space.
    event: `${event.type}${fields} ${field.includes(' ') ? '' : field}`.trim(),
    ...(when === undefined ? {} : { when }),
    label: { en, ko },
  });
  switch (event.type) {
    case 'LeaderElected':
      return event.leader < 0
        ? [on('leader=-1', `${key} is left without a leader`, `${key}의 리더가 없어질 때`)]
        : [on('', `a new leader of ${key} is elected`, `${key}의 새 리더가 선출될 때`, `isAvailable("${key}")`)];
    case 'IsrChanged':
      return event.replicas.flatMap((id) => {
        const isIn = event.isr.includes(id);
        if (isIn === event.previousIsr.includes(id)) return [];
        const en = `broker ${id} ${isIn ? 'joins' : 'leaves'} the ISR of ${key}`;
        const ko = koreanText`브로커 ${id}(이)가 ${key}의 ${isIn ? 'ISR에 들어올' : 'ISR에서 빠질'} 때`;
        return [on('', en, ko, `${isIn ? '' : '!'}has(isr("${key}"), ${id})`)];
      });
    case 'BrokerFenced':
      return [
        on(
          `brokerId=${event.brokerId}`,
          `broker ${event.brokerId} is fenced`,
          koreanText`브로커 ${event.brokerId}(이)가 펜싱될 때`,
        ),
      ];
    case 'BrokerRegistered':
      return [
        on(
          `brokerId=${event.brokerId}`,
          `broker ${event.brokerId} registers`,
          koreanText`브로커 ${event.brokerId}(이)가 등록될 때`,
        ),
      ];
    case 'LogTruncated':
      return [
        on(
          `brokerId=${event.brokerId}`,
          `broker ${event.brokerId} truncates ${key}`,
          koreanText`브로커 ${event.brokerId}(이)가 ${key}의 로그를 잘라낼 때`,
        ),
      ];
    case 'ControllerElected':
    case 'ControllerActivated':
      return [on('', 'a new controller takes over', '새 컨트롤러가 이어받을 때')];
    case 'SegmentsDeleted':
      return [on('', `segments of ${key} are deleted`, `${key}의 세그먼트가 삭제될 때`)];
    case 'LogCleaned':
      return [on('', `${key} is compacted`, `${key}의 컴팩션이 끝날 때`)];
    case 'GroupRebalanceStarted':
      return [
        on(
          `groupId=${event.groupId}`,
          `group ${event.groupId} starts to rebalance`,
          `그룹 ${event.groupId}의 리밸런스가 시작될 때`,
        ),
      ];
    case 'GroupAssigned':
    case 'GroupTargetAssigned':
      return [
        on(
          `groupId=${event.groupId}`,
          `group ${event.groupId} gets a new assignment`,
          `그룹 ${event.groupId}에 파티션이 새로 할당될 때`,
        ),
      ];
    case 'OffsetsCommitted':
      return [
        on(
          `groupId=${event.groupId}`,
          `group ${event.groupId} commits offsets`,
          `그룹 ${event.groupId}의 오프셋이 커밋될 때`,
        ),
      ];
    case 'RecordsAcknowledged':
      return event.acks === 0
        ? []
        : [on('', `a write to ${key} is acknowledged`, `${key}에 쓴 레코드가 ack를 받을 때`)];
    case 'RecordsFailed':
      return [on('', `a write to ${key} fails`, `${key}에 쓰기가 실패할 때`)];
    case 'RecordsConsumed':
      return event.values
        .filter((value) => messages.has(value) && value.length <= 200)
        .map((value) =>
          on(
            '',
            `${event.client} reads “${value}”`,
            koreanText`${event.client}(이)가 ‘${value}’ 메시지를 읽을 때`,
            `has(received(${JSON.stringify(event.client)}), ${JSON.stringify(value)})`,
          ),
        );
    case 'TransactionCommitted':
      return [on('', 'a transaction is committed', '트랜잭션이 커밋될 때')];
    case 'TransactionAborted':
      return [on('', 'a transaction is aborted', '트랜잭션이 중단될 때')];
    default:
      return [];
  }
}
