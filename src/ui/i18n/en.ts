import { levelsEn } from './levels-en.ts';
import { stageEn } from './stage-en.ts';
import { narratorEn } from './narrator-en.ts';
import { menuEn } from './menu-en.ts';
import { chartsEn, panelEn, panelsEn, detailsEn } from './inspector-en.ts';
import { dialogsEn } from './dialogs-en.ts';
import { runStatesEn } from './run-states-en.ts';
import { codecsEn, filesEn } from './files-en.ts';
import { lessonsEn } from './lessons-en.ts';
import { legacyEn } from './legacy-en.ts';
import { operatorEn } from './operator-en.ts';
import { flowEn } from './flow-en.ts';
import { glossaryUiEn } from './glossary-ui-en.ts';
import { paletteEn, shortcutsEn } from './palette-en.ts';
import { sharingEn } from './sharing-en.ts';
import { whyEn } from './why-en.ts';
import { timeEn } from './time-en.ts';
import { runsEn } from './runs-en.ts';
import { newClusterEn } from './new-cluster-en.ts';
import { servedEn } from './served-en.ts';
import { terminalEn } from './terminal-en.ts';
import { controlPlaneEn } from './control-plane-en.ts';
import { modesEn } from './modes-en.ts';
import { zonesEn } from './zones-en.ts';
import { storyEn } from './story-en.ts';

/** The English strings, except those loaded with lazy panels. They define the shape of every dictionary. */
export const en = {
  appName: 'highwater',
  language: { code: 'en', switch: '한국어: switch to Korean' },
  theme: {
    toLight: 'Light theme',
    toDark: 'Dark theme',
    toProjector: 'Projector mode',
    withoutProjector: 'Exit projector mode',
  },
  header: {
    pageTitle: 'Highwater: Apache Kafka simulator',
    navigation: 'Main',
    course: 'Course',
    breakIt: 'Try to break it',
    open: 'Open a file or link',
    save: 'Save or export',
    gif: 'Export an animated GIF',
    addTopic: 'Add a topic',
    addBroker: 'Add a broker',
    addProducer: 'Add a producer',
    addConsumer: 'Add a consumer',
    help: 'Help',
    scenarios: 'Scenarios',
    share: 'Share',
    shared: 'Link copied',
    invariantsShort: (holding: number, all: number) =>
      holding === all ? `${all} checks pass` : all - holding === 1 ? '1 check fails' : `${all - holding} checks fail`,
    loss: 'Data loss',
    lossAllowed: 'Data loss (expected)',
    lossByOldBug: 'Data loss (old bug)',
    invariantsHint: 'Conditions that must always hold, checked while the cluster runs.',
    more: 'More',
  },
  timing: { classroom: 'Slow motion', kafka: 'Real time' },
  levels: levelsEn,
  stage: stageEn,
  story: storyEn,
  controlPlane: controlPlaneEn,
  modes: modesEn,
  menu: menuEn,
  panel: panelEn,
  panels: panelsEn,
  charts: chartsEn,
  details: detailsEn,
  why: whyEn,
  flow: flowEn,
  zones: zonesEn,
  lessons: lessonsEn,
  legacy: legacyEn,
  files: filesEn,
  operator: operatorEn,
  codecs: codecsEn,
  glossary: glossaryUiEn,
  terminal: terminalEn,
  palette: paletteEn,
  shortcuts: shortcutsEn,
  narrator: narratorEn,
  timeline: {
    label: 'Timeline',
    yourMessage: 'Your message',
    playback: 'Playback',
    timingHeading: 'Timing (a change starts a new run)',
    stretched: 'Network delays are stretched so you can watch',
    play: 'Play',
    pause: 'Pause',
    previous: 'Previous event',
    speedOf: (speed: string) => `${speed}×`,
    cannotKeepUp: 'This computer cannot keep up, so the run plays slower',
    slowerHint: (asked: string, reached: string) => `You chose ${asked}×, but this computer only reaches ${reached}×`,
    moment: 'Displayed time',
    scrub: 'Drag to go back in time. Shift and an arrow key jump between events.',
  },
  time: timeEn,
  served: servedEn,
  dialog: dialogsEn,
  sharing: sharingEn,
  runs: runsEn,
  newCluster: newClusterEn,
  states: runStatesEn,
  ago: { seconds: (seconds: string) => `${seconds} s`, minutes: (minutes: string) => `${minutes} min` },
};

export type Widened<T> = T extends string
  ? string
  : T extends (...args: infer Args) => infer Result
    ? (...args: Args) => Widened<Result>
    : { readonly [Key in keyof T]: Widened<T[Key]> };

/** The strings that each language must provide. A missing one is a type error. */
export type Dictionary = Widened<typeof en>;
