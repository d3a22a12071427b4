import { SUBJECTS, type Subject } from '../../lessons/format/subjects.ts';
import type { Revealed } from '../../lessons/revealed.ts';
import { TERM_IDS } from '../i18n/terms.ts';

/** An embed that illustrates one idea, and therefore shows only the parts that its URL names. */
export interface Figure {
  /** The parts that a lesson could reveal or teach. */
  readonly revealed: Revealed;
  /** All names in `show`. `figure.css` hides the controls and parts that they do not include. */
  readonly shown: readonly string[];
}

/** Returns the figure that the parameters `show` and `hide` describe, or null without `show`. */
export function figureOf(query: URLSearchParams): Figure | null {
  const shown = query.get('show')?.split(',');
  if (shown === undefined) return null;
  const hidden = query.get('hide')?.split(',') ?? [];
  const subjects = Object.fromEntries(SUBJECTS.map((subject) => [subject, shown.includes(subject)]));
  return {
    shown,
    revealed: {
      ...(subjects as Record<Subject, boolean>),
      taught: TERM_IDS.filter((term) => !hidden.includes(term)),
      dialogs: [],
      closeUps: [],
      hasLanes: false,
      addsPartitions: false,
      addsReaders: false,
    },
  };
}
