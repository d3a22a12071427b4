import { decodeResultLink, type LessonResult } from '../results/result-link.ts';
import { replaces, slotOf, type Content, type ContentOf, type Entry } from './entries.ts';

/** All that a learner has done, oldest first, with one entry in each slot. */
export type Work = readonly Entry[];

export function mergeEntries(entries: readonly Entry[]): Work {
  const slots = new Map<string, Entry>();
  for (const entry of entries) {
    const slot = slotOf(entry.content);
    const existing = slots.get(slot);
    if (existing === undefined || replaces(entry, existing)) slots.set(slot, entry);
  }
  return [...slots.values()].sort((a, b) => a.atMs - b.atMs);
}

/** Returns whether an entry is work, and does not merely describe its record. */
export function isWork({ content }: Entry): boolean {
  return content.kind !== 'owner' && content.kind !== 'opened';
}

export function contentsOf<Kind extends Content['kind']>(work: Work, kind: Kind): readonly ContentOf<Kind>[] {
  return work.map(({ content }) => content).filter((content): content is ContentOf<Kind> => content.kind === kind);
}

/** Returns the ids of the finished lessons and solved causes, in the order of finishing. */
export function finishedIds(work: Work): readonly string[] {
  return contentsOf(work, 'finished').map(({ id }) => id);
}

const decodedResults = new WeakMap<Content, LessonResult | null>();

/** Returns the attempt in an entry, or null if this release cannot read it. */
export function resultIn(content: ContentOf<'result' | 'unfinished'>): LessonResult | null {
  if (!decodedResults.has(content)) {
    const decoded = decodeResultLink(content.link);
    decodedResults.set(content, decoded.ok ? decoded.value : null);
  }
  return decodedResults.get(content) ?? null;
}

export function finishedAttempts(work: Work, lessonId: string): readonly LessonResult[] {
  return contentsOf(work, 'result')
    .flatMap((content) => resultIn(content) ?? [])
    .filter(({ lesson }) => lesson === lessonId);
}

export function countUnreadable(work: Work): number {
  const results = [...contentsOf(work, 'result'), ...contentsOf(work, 'unfinished')];
  return contentsOf(work, 'unreadable').length + results.filter((content) => resultIn(content) === null).length;
}

/** Returns whether something that was stored for a lesson cannot be read. */
export function hasUnreadable(work: Work, lessonId: string): boolean {
  return contentsOf(work, 'unreadable').some(({ source }) => source.split('.').includes(lessonId));
}

/** Returns the id of the lesson, or solved cause, that an entry is about. It is null if that is unknown. */
export function subjectOf({ content }: Entry): string | null {
  if (content.kind === 'result') return resultIn(content)?.lesson ?? null;
  if (content.kind === 'finished') return content.id;
  return 'lesson' in content ? content.lesson : null;
}
