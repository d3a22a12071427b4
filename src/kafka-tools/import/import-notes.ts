import type { Release } from '../../engine/kernel/release.ts';
import type { LocalizedText } from '../../engine/kernel/language.ts';

/** A part of a described cluster that could not be imported unchanged, or that was added. */
export type ImportNote =
  | { readonly type: 'brokersRenumbered'; readonly from: readonly number[]; readonly to: readonly number[] }
  | { readonly type: 'brokersUnknown'; readonly brokerIds: readonly number[] }
  | { readonly type: 'fewBrokers'; readonly count: number }
  | { readonly type: 'internalTopic'; readonly topic: string }
  | { readonly type: 'placedByKafka'; readonly topic: string }
  | { readonly type: 'partitionsAdded'; readonly topic: string; readonly partitions: readonly number[] }
  | {
      readonly type: 'configLeftOut';
      readonly topic: string;
      readonly name: string;
      readonly reason: string | null;
      readonly release: Release;
    }
  | { readonly type: 'configWarning'; readonly text: LocalizedText }
  | { readonly type: 'dead'; readonly brokerIds: readonly number[] }
  | { readonly type: 'cut'; readonly from: number; readonly to: number }
  | { readonly type: 'isrNotTaken'; readonly partition: string; readonly isr: readonly number[] }
  | { readonly type: 'elrNotTaken'; readonly partition: string; readonly elr: readonly number[] }
  | { readonly type: 'minIsrInferred'; readonly topic: string; readonly count: number }
  | { readonly type: 'kraft'; readonly controllerIds: readonly number[] }
  | { readonly type: 'offlineNotTaken'; readonly partition: string }
  | { readonly type: 'observers'; readonly topic: string }
  | { readonly type: 'brokerAdded'; readonly brokerId: number }
  | { readonly type: 'moreNotes'; readonly count: number }
  | { readonly type: 'recordsNotTaken' }
  | {
      readonly type: 'groupWithoutMembers' | 'groupWithoutTopics' | 'membersNotNamed' | 'groupNotNamed';
      readonly group: string;
    }
  | { readonly type: 'assignorUnknown'; readonly group: string; readonly assignor: string }
  | { readonly type: 'producersAdded'; readonly count: number }
  | { readonly type: 'planAsCommands'; readonly count: number; readonly atMs: number }
  | { readonly type: 'unread'; readonly line: number; readonly file?: string }
  | { readonly type: 'sentence'; readonly kind: NoteKind; readonly text: LocalizedText; readonly topic?: string };

export const NOTE_KINDS = ['unread', 'broken', 'warning', 'read', 'assumed', 'leftOut'] as const;
export type NoteKind = (typeof NOTE_KINDS)[number];
export type AddNote = (note: ImportNote) => void;

const ASSUMPTIONS: ReadonlySet<ImportNote['type']> = new Set([
  'brokersRenumbered',
  'brokersUnknown',
  'fewBrokers',
  'placedByKafka',
  'partitionsAdded',
  'dead',
  'cut',
  'minIsrInferred',
  'kraft',
  'observers',
  'brokerAdded',
  'groupNotNamed',
  'producersAdded',
]);

/** Returns whether a note is about something that was read, assumed or left out, or that decides a drill. */
export function kindOfNote(note: ImportNote): NoteKind {
  if (note.type === 'sentence') return note.kind;
  if (note.type === 'planAsCommands') return 'read';
  return ASSUMPTIONS.has(note.type) ? 'assumed' : 'leftOut';
}

export type NoteTemplates = {
  readonly [Type in ImportNote['type']]: (note: ImportNote & { readonly type: Type }) => string;
};

const MAX_NOTES_OF_A_KIND = 20;

/** Adds the first notes of one kind, and counts the rest. */
export function noteSome(notes: readonly ImportNote[], note: (one: ImportNote) => void): void {
  for (const one of notes.slice(0, MAX_NOTES_OF_A_KIND)) note(one);
  if (notes.length > MAX_NOTES_OF_A_KIND) note({ type: 'moreNotes', count: notes.length - MAX_NOTES_OF_A_KIND });
}
