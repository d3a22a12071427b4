import type { ActionName } from '../../lessons/on-call/attempt.ts';
import type { Cause } from '../../lessons/on-call/cause.ts';
import type { Change } from '../../lessons/on-call/on-call-run.ts';
import { SHOP } from '../../lessons/on-call/shop.ts';
import type { StressFailure } from '../../lessons/on-call/stress-test.ts';
import { timeOfDay } from '../../projection/logs/log-view.ts';
import type { IconName } from '../components/icons.ts';
import type { PanelStrings } from '../i18n/panel-strings-en.ts';

type Strings = PanelStrings['onCall'];

export const ACTION_ICONS: Readonly<Record<ActionName | 'terminal', IconName>> = {
  restart: 'restart',
  redeploy: 'pencil',
  scale: 'people',
  rollBack: 'undo',
  replaceDisk: 'disk',
  checkLink: 'networkLink',
  terminal: 'terminal',
};
export const SHOWN_IMPACT = ['delayed', 'failed', 'lost', 'repeated'] as const;

export function clockOf(atMs: number): string {
  return timeOfDay(SHOP.epochMs + atMs);
}

/** Formats a duration such as `3:19`. */
export function minutesOf(durationMs: number): string {
  const seconds = Math.floor(durationMs / 1000);
  return `${Math.floor(seconds / 60)}:${String(seconds % 60).padStart(2, '0')}`;
}

/** Returns the label of a machine, a client or a partition. */
export function placeText(strings: Strings, name: string): string {
  const [, kind, id = ''] = /^([bc])(\d+)$/.exec(name) ?? [];
  return kind === undefined ? name : strings[kind === 'b' ? 'broker' : 'controller'](id);
}

function configsText(configs: Readonly<Record<string, string>>): string {
  return Object.entries(configs)
    .map((entry) => entry.join('='))
    .join(', ');
}

/** Describes what the learner did. */
export function changeText(strings: Strings, { action, foundFault, undoneMs }: Change): string {
  const name = (place: string): string => placeText(strings, place).toLowerCase();
  switch (action.type) {
    case 'restart':
      return strings.restarted(name(action.machine));
    case 'redeploy':
      return strings.redeployed(action.client, configsText(action.configs));
    case 'scale':
      return strings.scaled(action.client, action.count);
    case 'rollBack':
      return undoneMs === undefined
        ? strings.rolledBackOld(action.client)
        : strings.rolledBack(action.client, clockOf(undoneMs));
    case 'replaceDisk':
      return strings.replacedDisk(name(action.machine));
    case 'checkLink':
      return strings[foundFault === true ? 'linkRepaired' : 'linkWorks'](name(action.from), name(action.to));
    case 'terminal':
      return action.line.replace(/ --bootstrap-server[ =]\S+/, '');
  }
}

/** Describes a step of a repair by its button and its choices. */
export function repairText(strings: Strings, step: Cause['repair'][number]): string {
  if (step.type === 'terminal') return step.line;
  const { type, ...choices } = step;
  const values = Object.values<string | number | Readonly<Record<string, string>>>(choices);
  return `${strings.actions[type]}: ${values.map((value) => (typeof value === 'object' ? configsText(value) : placeText(strings, String(value)))).join(', ')}`;
}

export function stressText(strings: PanelStrings['repairVerdict'], { event, symptom }: StressFailure): string {
  const when = 'brokerId' in event ? strings.brokerEvents[event.type](event.brokerId) : strings.traffic[event.type];
  return strings.stress(when, strings.symptoms[symptom]);
}
