import type { ImportNote, NoteKind } from './import-notes.ts';
import { catalog, localize } from '../../engine/kernel/language.ts';
import { configNotesEn } from './config-notes-en.ts';
import { configNotesKo } from './config-notes-ko.ts';

const WORDS = catalog({ en: configNotesEn, ko: configNotesKo });

/** The notes about config files, nodes and limits, each with its kind. */
export const NOTES = {
  form: note('read', (words) => words.form),
  configs: note('read', (words) => words.configs),
  kraft: note('read', (words) => words.kraft),
  zookeeper: note('read', (words) => words.zookeeper),
  racks: note('read', (words) => words.racks),
  controllersAssumed: note('assumed', (words) => words.controllersAssumed),
  zookeepersAssumed: note('assumed', (words) => words.zookeepersAssumed),
  springCommits: note('assumed', (words) => words.springCommits),
  nodesAssumed: note('assumed', (words) => words.nodesAssumed),
  idsAssumed: note('assumed', (words) => words.idsAssumed),
  controllerRenumbered: note('assumed', (words) => words.controllerRenumbered),
  zonesAssumed: note('assumed', (words) => words.zonesAssumed),
  racksAssumed: note('assumed', (words) => words.racksAssumed),
  imageDefaults: note('assumed', (words) => words.imageDefaults),
  internalTopicsLowered: note('assumed', (words) => words.internalTopicsLowered),
  offsetsTopicTooWide: note('read', (words) => words.offsetsTopicTooWide),
  topicAssumed: note('assumed', (words) => words.topicAssumed),
  factorLowered: note('assumed', (words) => words.factorLowered),
  consumerAssumed: note('assumed', (words) => words.consumerAssumed),
  settingsAssumed: note('assumed', (words) => words.settingsAssumed),
  valuesDiffer: note('leftOut', (words) => words.valuesDiffer),
  overridden: note('leftOut', (words) => words.overridden),
  noEffect: note('leftOut', (words) => words.noEffect),
  security: note('leftOut', (words) => words.security),
  invalid: note('leftOut', (words) => words.invalid),
  unset: note('leftOut', (words) => words.unset),
  services: note('leftOut', (words) => words.services),
  resources: note('leftOut', (words) => words.resources),
  otherCluster: note('leftOut', (words) => words.otherCluster),
  missingFile: note('leftOut', (words) => words.missingFile),
  profile: note('leftOut', (words) => words.profile),
  quorumSize: note('leftOut', (words) => words.quorumSize),
  limit: note('leftOut', (words) => words.limit),
};

function note<Args extends unknown[]>(
  kind: NoteKind,
  select: (words: typeof configNotesEn) => (...args: Args) => string,
): (...args: Args) => ImportNote {
  return (...args) => ({ type: 'sentence', kind, text: localize(WORDS, (words) => select(words)(...args)) });
}
