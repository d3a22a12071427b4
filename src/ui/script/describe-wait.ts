import type { Language } from '../../engine/kernel/language.ts';
import type { StepTime } from '../../lessons/format/lesson.ts';
import { clausesOf, conditionsOf } from '../../lessons/script/goal-conditions.ts';
import type { PanelDictionary } from '../i18n/panel-strings-en.ts';

/** Says which event or condition a step waits for. The result follows "When", and never contains an expression. */
export function describeWait(
  { label, event, when }: StepTime,
  { waits, slots }: PanelDictionary['script'],
  language: Language,
): string {
  if (label !== undefined) return label[language];
  const parts = (when?.includes('||') === false ? when.split(' && ') : []).map((one) => conditionsOf({ when: one }));
  const conditions = parts.flatMap((part) => part ?? []);
  const rest = parts.includes(null) ? ` (${waits.furtherCondition})` : '';
  const state = conditions.length === 0 ? null : waits.state(clausesOf(conditions, language)) + rest;
  const [type = '', ...fields] = (
    event ??
    /^count\(['"]([^'"]+)['"]\) (?:>=|>|== (?!0))/.exec(when ?? '')?.[1] ??
    ''
  ).split(' ');
  const events: Readonly<Record<string, string>> = waits.events;
  const happening = events[type];
  if (happening === undefined) return (event === undefined ? state : null) ?? waits.otherState;
  const nouns: Readonly<Record<string, string>> = {
    brokerId: slots.broker,
    leader: slots.broker,
    partition: slots.partition,
  };
  const details = fields.flatMap((field) => {
    const [name = '', value = ''] = field.split('=');
    if (Object.hasOwn(nouns, name)) return `${nouns[name]?.toLowerCase()} ${value}`;
    return Number.isNaN(Number(value)) ? value : [];
  });
  if (when !== undefined) details.push(state === null ? waits.furtherCondition : waits.once(state));
  return details.length === 0 ? happening : `${happening} (${details.join(', ')})`;
}
