import { escapeBraces } from '../../runtime/expressions/template.ts';
import type { Goal } from '../format/lesson.ts';
import { fillSource, fillWords, matchSource, type Phrase, type Slots } from './phrases.ts';

/** The conditions that the goal menus offer. Stored lessons are recognised by `source`. */
export const CONDITIONS = {
  leader: {
    source: 'leader($partition) == $broker',
    en: 'broker $broker is the leader of $partition',
    ko: '브로커 $broker(이)가 $partition의 리더이다',
  },
  otherLeader: {
    source: '!has([-1, $broker], leader($partition))',
    en: '$partition has a leader other than broker $broker',
    ko: '$partition의 리더가 브로커 $broker(이)가 아닌 다른 브로커이다',
  },
  noLeader: { source: 'leader($partition) == -1', en: '$partition has no leader', ko: '$partition에 리더가 없다' },
  inIsr: {
    source: 'has(isr($partition), $broker)',
    en: 'broker $broker is in the ISR of $partition',
    ko: '브로커 $broker(이)가 $partition의 ISR에 있다',
  },
  outOfIsr: {
    source: '!has(isr($partition), $broker)',
    en: 'broker $broker is not in the ISR of $partition',
    ko: '브로커 $broker(이)가 $partition의 ISR에 없다',
  },
  isrSize: {
    source: 'size(isr($partition)) == $count',
    en: 'the ISR of $partition has size $count',
    ko: '$partition의 ISR에 복제본이 $count개 있다',
  },
  available: { source: 'isAvailable($partition)', en: '$partition can be read', ko: '$partition(을)를 읽을 수 있다' },
  unavailable: {
    source: '!isAvailable($partition)',
    en: '$partition is unavailable',
    ko: '$partition(을)를 사용할 수 없다',
  },
  writable: {
    source: 'acceptsWrites($partition)',
    en: '$partition accepts writes with acks=all',
    ko: '$partition(이)가 acks=all 쓰기를 받는다',
  },
  unwritable: {
    source: '!acceptsWrites($partition)',
    en: '$partition accepts no writes with acks=all',
    ko: '$partition(이)가 acks=all 쓰기를 받지 않는다',
  },
  running: { source: 'process($machine) == "running"', en: '$machine is running', ko: '$machine(이)가 실행 중이다' },
  registered: {
    source: 'has(brokers(), $broker)',
    en: 'the controller considers broker $broker alive',
    ko: '컨트롤러가 브로커 $broker(을)를 살아 있다고 본다',
  },
  lagAtLeast: {
    source: 'positionLag($group) >= $count',
    en: 'the lag of group $group is at least $count',
    ko: '그룹 $group의 랙이 $count 이상이다',
  },
  lagAtMost: {
    source: 'positionLag($group) <= $count',
    en: 'the lag of group $group is at most $count',
    ko: '그룹 $group의 랙이 $count 이하이다',
  },
  topicSetting: {
    source: 'config($topic, $config) == $value',
    en: 'topic $topic has $config=$value',
    ko: '토픽 $topic의 설정이 $config=$value이다',
  },
  clientSetting: {
    source: 'hasSetting($client, $config, $value)',
    en: '$client has $config=$value',
    ko: '$client의 설정이 $config=$value이다',
  },
  lost: { source: 'lostAcknowledged() > 0', en: 'an acknowledged record is lost', ko: 'ack를 받은 레코드가 유실된다' },
  noneLost: {
    source: 'lostAcknowledged() == 0',
    en: 'no acknowledged record is lost',
    ko: 'ack를 받은 레코드가 하나도 유실되지 않는다',
  },
  repeated: {
    source: 'repeated($group) > 0',
    en: 'group $group has processed a record twice',
    ko: '그룹 $group(이)가 레코드를 두 번 처리한다',
  },
  noneRepeated: {
    source: 'repeated($group) == 0',
    en: 'group $group has processed no record twice',
    ko: '그룹 $group(이)가 두 번 처리한 레코드가 없다',
  },
  skipped: {
    source: 'skipped($group) > 0',
    en: 'group $group has skipped a record',
    ko: '그룹 $group(이)가 레코드를 건너뛴다',
  },
  storedTwice: {
    source: 'duplicates(values($partition)) > 0',
    en: '$partition stores a value twice',
    ko: '$partition에 같은 값이 두 번 저장된다',
  },
} as const satisfies Readonly<Record<string, Phrase>>;

export type ConditionKind = keyof typeof CONDITIONS;
export const CONDITION_KINDS = Object.keys(CONDITIONS) as readonly ConditionKind[];

export interface Condition extends Slots {
  readonly kind: ConditionKind;
}

/** Returns the goal that is reached when all conditions hold at once. */
export function goalOf(...conditions: readonly Condition[]): Goal {
  const sentences = conditions.map((one) => fillWords(CONDITIONS[one.kind], one));
  const en = sentences.map((one) => one.en).join(', and ');
  const startsWithName = Object.values(conditions[0] ?? {}).some((value) => en.startsWith(`${value} `));
  return {
    en: escapeBraces(startsWithName ? en : en.charAt(0).toUpperCase() + en.slice(1)),
    ko: escapeBraces(sentences.map(({ ko }) => ko).join('. 동시에 ')),
    when: conditions.map((one) => fillSource(CONDITIONS[one.kind], one)).join(' && '),
  };
}

/** The inverse of `goalOf`. Returns null if the menus cannot express the goal. */
export function conditionsOf({ when }: Goal): readonly Condition[] | null {
  const conditions = when.split(' && ').map((source) =>
    CONDITION_KINDS.flatMap((kind) => {
      const slots = matchSource(CONDITIONS[kind], source);
      return slots === null ? [] : [{ kind, ...slots }];
      // `noLeader` is a special case of `leader`, and comes after it.
    }).at(-1),
  );
  return conditions.every((one) => one !== undefined) ? conditions : null;
}
