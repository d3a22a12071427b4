import type { ImportNote, NoteKind } from './import-notes.ts';
import { catalog, localize, type LocalizedText } from '../../engine/kernel/language.ts';
import { configNotesEn } from './config-notes-en.ts';
import { configNotesKo } from './config-notes-ko.ts';
import { verdictNotesEn } from './verdict-notes-en.ts';
import { verdictNotesKo } from './verdict-notes-ko.ts';
import { UNSET } from './variables.ts';

const WORDS = catalog({ en: { ...configNotesEn, ...verdictNotesEn }, ko: { ...configNotesKo, ...verdictNotesKo } });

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
  observersAssumed: note('assumed', (words) => words.observersAssumed),
  nodesAssumed: note('assumed', (words) => words.nodesAssumed),
  idsAssumed: note('assumed', (words) => words.idsAssumed),
  controllerRenumbered: note('assumed', (words) => words.controllerRenumbered),
  zonesAssumed: note('assumed', (words) => words.zonesAssumed),
  racksAssumed: note('assumed', (words) => words.racksAssumed),
  imageDefaults: note('assumed', (words) => words.imageDefaults),
  internalTopicsLowered: note('assumed', (words) => words.internalTopicsLowered),
  topicAssumed: aboutTopic(note('assumed', (words) => words.topicAssumed)),
  consumerAssumed: note('assumed', (words) => words.consumerAssumed),
  topicsAssumed: note('assumed', (words) => words.topicsAssumed),
  settingsAssumed: note('assumed', (words) => words.settingsAssumed),
  valuesDiffer: note('leftOut', (words) => words.valuesDiffer),
  overridden: note('leftOut', (words) => words.overridden),
  noEffect: note('leftOut', (words) => words.noEffect),
  security: note('leftOut', (words) => words.security),
  invalid: note('leftOut', (words) => words.invalid),
  services: note('leftOut', (words) => words.services),
  resources: note('leftOut', (words) => words.resources),
  quorumSize: note('leftOut', (words) => words.quorumSize),
  limit: note('leftOut', (words) => words.limit),
  foreignForm: note('unread', (words) => words.foreignForm),
  missingFile: note('unread', (words) => words.missingFile),
  unknownServer: note('unread', (words) => words.unknownServer),
  unknownTopics: note('unread', (words) => words.unknownTopics),
  missingNodes: note('unread', (words) => words.missingNodes),
  missingResource: note('unread', (words) => words.missingResource),
  sameId: note('unread', (words) => words.sameId),
  nodesDisagree: note('unread', (words) => words.nodesDisagree),
  severalBinders: note('unread', (words) => words.severalBinders),
  unset: note('unread', (words) => words.unset),
  invalidTopic: note('broken', (words) => words.invalidTopic),
  minIsrAboveFactor: aboutTopic(note('broken', (words) => words.minIsrAboveFactor)),
  ignoredVariables: note('warning', (words) => words.ignoredVariables),
  ignoredFile: note('warning', (words) => words.ignoredFile),
  overwrittenFile: note('unread', (words) => words.overwrittenFile),
  rolesDiffer: note('warning', (words) => words.rolesDiffer),
  wrongRole: note('warning', (words) => words.wrongRole),
  topicDefaultDiffers: note('warning', (words) => words.topicDefaultDiffers),
  wrongOwner: note('warning', (words) => words.wrongOwner),
  zonesWithoutRack: note('warning', (words) => words.zonesWithoutRack),
  singleBootstrap: note('warning', (words) => words.singleBootstrap),
  customSettings: note('warning', (words) => words.customSettings),
  otherCluster: note('unread', (words) => words.otherCluster),
  sameResource: note('unread', (words) => words.sameResource),
  notCreated: note('warning', (words) => words.notCreated),
  composeProfiles: note('assumed', (words) => words.composeProfiles),
  version: note('assumed', (words) => words.version),
  unknownImage: note('assumed', (words) => words.unknownImage),
  controllerConfigsAssumed: note('assumed', (words) => words.controllerConfigsAssumed),
  workingAssumed: note('assumed', (words) => words.workingAssumed),
  securityAssumed: note('assumed', (words) => words.securityAssumed),
  classAssumed: note('assumed', (words) => words.classAssumed),
  identityAssumed: note('assumed', (words) => words.identityAssumed),
  frameworkAcks: note('assumed', (words) => words.frameworkAcks),
  profile: note('leftOut', (words) => words.profile),
};

type Select<Args extends unknown[]> = (words: (typeof WORDS)['en']) => (...args: Args) => string;

function sentence<Args extends unknown[]>(select: Select<Args>): (...args: Args) => LocalizedText {
  return (...args) => localize(WORDS, (words) => select(words)(...args).replaceAll(UNSET, '…'));
}

function note<Args extends unknown[]>(kind: NoteKind, select: Select<Args>): (...args: Args) => ImportNote {
  return (...args) => ({ type: 'sentence', kind, text: sentence(select)(...args) });
}

/** Returns a function whose note also has its first argument as its `topic`. */
function aboutTopic<Rest extends unknown[]>(
  create: (topic: string, ...rest: Rest) => ImportNote,
): (topic: string, ...rest: Rest) => ImportNote {
  return (topic, ...rest) => ({ ...create(topic, ...rest), topic });
}
