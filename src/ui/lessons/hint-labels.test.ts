import { expect, test } from 'vitest';
import { PREDICTION_LESSONS } from '../../lessons/course/course.ts';
import { en } from '../i18n/en.ts';
import { ko } from '../i18n/ko.ts';
import { panelStringsEn } from '../i18n/panel-strings-en.ts';
import { panelStringsKo } from '../i18n/panel-strings-ko.ts';

function labelsIn(strings: unknown): readonly string[] {
  if (typeof strings === 'string') return [strings];
  return typeof strings === 'object' && strings !== null ? Object.values(strings).flatMap(labelsIn) : [];
}

test.each([
  ['en', [en, panelStringsEn]],
  ['ko', [ko, panelStringsKo]],
] as const)('every label that a concrete hint quotes exists on the page in %s', (language, dictionaries) => {
  const clients = PREDICTION_LESSONS.flatMap(({ solution }) =>
    solution.flatMap(({ command }) => (command.type === 'alterProducer' ? [command.client] : [])),
  );
  const labels = new Set([...labelsIn(dictionaries), ...clients.map(dictionaries[0].lessons.actions.alterProducer)]);
  const quoted = PREDICTION_LESSONS.flatMap(({ id, task, solution }) =>
    // An add button has a plus icon before its label.
    Array.from((task.hints[1]?.[language] ?? '').matchAll(/[“‘](?:\+ )?([^”’]+)[”’]/g), ([, label = '']) => ({
      id,
      label,
    })).filter(({ label }) => !solution.some(({ button }) => button?.[language] === label)),
  );
  expect(quoted.length).toBeGreaterThan(30);
  expect(quoted.filter(({ label }) => !labels.has(label))).toEqual([]);
});
