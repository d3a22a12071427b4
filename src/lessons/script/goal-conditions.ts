import { escapeBraces } from '../../runtime/expressions/template.ts';
import type { Goal } from '../format/lesson.ts';
import { fillSource, matchSource, type Slots, type SlotName, slotNamesIn } from './slots.ts';
import { type LocalizedText, catalog, inEachLanguage, localize } from '../../engine/kernel/language.ts';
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
  const [, prefix, id] = (name === 'machine' ? /^(b|c|zk)(\d+)$/.exec(String(value)) : null) ?? [];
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

/** Returns the goal that is reached when all conditions hold at once. */
export function goalOf(...conditions: readonly Condition[]): Goal {
  const text = inEachLanguage((language) => {
    const joined = conditions.map((one) => clauseOf(one)[language]).join(GOAL_WORDS[language].and);
    const startsWithName = Object.values(conditions[0] ?? {}).some((value) => joined.startsWith(`${value} `));
    return escapeBraces(
      startsWithName || language !== 'en' ? joined : joined.charAt(0).toUpperCase() + joined.slice(1),
    );
  });
  return { ...text, when: conditions.map((one) => fillSource(CONDITIONS[one.kind], one)).join(' && ') };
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
