import type { LocalizedText } from '../../engine/kernel/language.ts';
import { estimateMinutes } from '../../lessons/estimate-minutes.ts';
import type { Lesson } from '../../lessons/format/lesson.ts';
import { kindOf } from '../../lessons/kind.ts';
import type { PanelStrings } from '../i18n/panel-strings-en.ts';

/** Returns a lesson's question, or the title of a task, which states its goal or symptom. */
export function entryName(lesson: Lesson): LocalizedText {
  return kindOf(lesson).statesOnlyGoal || lesson.question.en === '' ? lesson.title : lesson.question;
}

/** Returns the estimated time for some lessons. Longer times are rounded to five minutes. */
export function durationText(lessons: readonly Lesson[], strings: PanelStrings['course']): string {
  const exact = lessons.reduce((sum, lesson) => sum + estimateMinutes(lesson), 0);
  const total = exact < 10 ? Math.round(exact) : Math.round(exact / 5) * 5;
  if (total < 60) return strings.minutes(total);
  const hours = strings.hours(Math.floor(total / 60));
  return total % 60 === 0 ? hours : `${hours} ${strings.minutes(total % 60)}`;
}
