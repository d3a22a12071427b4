import { escapeBraces } from '../../runtime/expressions/template.ts';
import type { Goal } from '../format/lesson.ts';
import { fillSource, matchSource, type Slots, type SlotName, slotNamesIn } from './slots.ts';
import {
  type Language,
  type LocalizedText,
  inOneLanguage,
  catalog,
  inEachLanguage,
  localize,
} from '../../engine/kernel/language.ts';
import { type SlotWords, goalConditionsEn } from './goal-conditions-en.ts';
import { goalConditionsKo } from './goal-conditions-ko.ts';

export const GOAL_WORDS = catalog({ en: goalConditionsEn, ko: goalConditionsKo });

/** The conditions that the goal menus offer. Stored lessons are recognised by these expressions. */
export const CONDITIONS = {
  leader: 'leader($partition) == $broker',
  otherLeader: '!has([-1, $broker], leader($partition))',
  noLeader: 'leader($partition) == -1',
  inIsr: 'has(isr($partition), $broker)',
  outOfIsr: '!has(isr($partition), $broker)',
  isrSize: 'size(isr($partition)) == $count',
  available: 'isAvailable($partition)',
  unavailable: '!isAvailable($partition)',
  writable: 'acceptsWrites($partition)',
  unwritable: '!acceptsWrites($partition)',
  running: 'process($machine) == "running"',
  registered: 'has(brokers(), $broker)',
  hasLeader: 'leader($partition) > 0',
  isrAtLeast: 'size(isr($partition)) >= $count',
  logEnd: 'logEndOffset($partition) >= $count',
  logStart: 'logStartOffset($partition) == $count',
  partitionCount: 'partitions($topic) == $count',
  down: 'has(["stopped", "killed", "off"], process($machine))',
  stopped: 'process($machine) == "stopped"',
  unregistered: '!has(brokers(), $broker)',
  cut: 'isCut($machine, $peer)',
  notCut: '!isCut($machine, $peer)',
  quorum: 'quorum()',
  noQuorum: '!quorum()',
  stable: 'groupState($group) == "Stable"',
  members: 'members($group) == $count',
  idle: 'idle($group) == $count',
  lagAtLeast: 'positionLag($group) >= $count',
  lagAtMost: 'positionLag($group) <= $count',
  topicSetting: 'config($topic, $config) == $value',
  clientSetting: 'hasSetting($client, $config, $value)',
  lost: 'lostAcknowledged() > 0',
  noneLost: 'lostAcknowledged() == 0',
  repeated: 'repeated($group) > 0',
  noneRepeated: 'repeated($group) == 0',
  skipped: 'skipped($group) > 0',
  storedTwice: 'duplicates(values($partition)) > 0',
} as const;

export type ConditionKind = keyof typeof CONDITIONS;
export const CONDITION_KINDS = Object.keys(CONDITIONS) as readonly ConditionKind[];

export interface Condition extends Slots {
  readonly kind: ConditionKind;
}

/** Returns the value of a blank as the stage names it, such as "broker 1" for the machine `b1`. */
export function slotWords(name: string, value: Slots[SlotName]): LocalizedText {
  // A goal is worded without a cluster in which to look a machine up.
  const [, prefix, id] = (name === 'machine' || name === 'peer' ? /^(b|c|zk)(\d+)$/.exec(String(value)) : null) ?? [];
  return localize(GOAL_WORDS, ({ servers }) =>
    prefix === undefined ? String(value) : `${servers[prefix as keyof typeof servers]} ${id}`,
  );
}

export function clauseOf({ kind, ...slots }: Condition): LocalizedText {
  return inEachLanguage((language) => {
    const named = slotNamesIn(CONDITIONS[kind]).map((name) => [name, slotWords(name, slots[name])[language]]);
    return GOAL_WORDS[language].clauses[kind](Object.fromEntries(named) as SlotWords);
  });
}

export function clausesOf(conditions: readonly Condition[], language: Language): string {
  return conditions.map((one) => clauseOf(one)[language]).join(GOAL_WORDS[language].and);
}

/** Returns a teacher's goal, worded as something to do, in the one language of the lesson's other texts. */
export function ownGoalOf(conditions: readonly Condition[], language: Language): Goal {
  const text = GOAL_WORDS[language].aim(clausesOf(conditions, language));
  return { ...goalOf(...conditions), ...inOneLanguage(escapeBraces(text)) };
}

/** Returns the goal that is reached when all conditions hold at once. */
export function goalOf(...conditions: readonly Condition[]): Goal {
  const text = inEachLanguage((language) => {
    const joined = clausesOf(conditions, language);
    const startsWithName = Object.values(conditions[0] ?? {}).some((value) => joined.startsWith(`${value} `));
    return escapeBraces(
      startsWithName || language !== 'en' ? joined : joined.charAt(0).toUpperCase() + joined.slice(1),
    );
  });
  return { ...text, when: conditions.map((one) => fillSource(CONDITIONS[one.kind], one)).join(' && ') };
}

/** The inverse of `goalOf`. Returns null if the menus cannot express the goal. */
export function conditionsOf({ when }: Pick<Goal, 'when'>): readonly Condition[] | null {
  const doubleQuoted = when.includes('"') ? when : when.replaceAll("'", '"');
  const conditions = doubleQuoted.split(' && ').map((source) =>
    CONDITION_KINDS.flatMap((kind) => {
      const slots = matchSource(CONDITIONS[kind], source);
      return slots === null ? [] : [{ kind, ...slots }];
      // `noLeader` is a special case of `leader`, and comes after it.
    }).at(-1),
  );
  return conditions.every((one) => one !== undefined) ? conditions : null;
}
