import { useEffect, useEffectEvent, useMemo } from 'react';
import type { Language } from '../../engine/kernel/language.ts';
import type { Lesson } from '../../lessons/format/lesson.ts';
import { kindOf } from '../../lessons/kind.ts';
import { positionInCourse, type Position } from '../../lessons/position-in-course.ts';
import { usePanelStrings, usePlayground } from '../context/playground-context.tsx';
import type { PanelStrings } from '../i18n/panel-strings-en.ts';
import { followPath, useChosenPath } from './chosen-path.ts';

/** Returns the open lesson's position, and follows its path, so that Next stays on it through a chapter's task. */
export function usePosition(lesson: Lesson): Position | null {
  const chosen = useChosenPath();
  const position = useMemo(() => positionInCourse(lesson, chosen), [lesson, chosen]);
  // The map chooses a path while the previous lesson is still open, so a new choice must not run this again.
  const follow = useEffectEvent((opened: Lesson) => {
    const path = positionInCourse(opened, chosen)?.path;
    if (path !== undefined) followPath(path);
  });
  useEffect(() => follow(lesson), [lesson]);
  return position;
}

/** Returns the open lesson's place in words, such as "First steps · Lesson 3 of 14". */
export function usePlaceLabel(lesson: Lesson): string {
  const { course, code, lessons } = usePanelStrings();
  const language = usePlayground((state) => state.preferences.language);
  const position = usePosition(lesson);
  if (position !== null) return placeLabel(position, course, language);
  return kindOf(lesson).name === 'exercise' ? code.exercise : lessons.lesson;
}

export function placeLabel(
  { path, number, all }: Position,
  strings: PanelStrings['course'],
  language: Language,
): string {
  const place = number === null ? strings.chapterTask : strings.numbered[path.kind](number, all);
  return path.kind === 'lesson' ? `${path.title[language]} · ${place}` : place;
}
