import type { ReactNode } from 'react';
import type { Playground } from '../../app/playground.ts';
import type { FixtureScene } from '../../testing/fixtures/fixture-view.ts';
import type { Look } from '../../app/store/playground-store.ts';
import { Failed, Loading, MemoryBanner } from '../app/RunStates.tsx';
import {
  ConfigsPanel,
  ControllerPanel,
  DetailsPanel,
  EventsPanel,
  MetricsPanel,
  StatesPanel,
  ZnodesPanel,
  ClientsPanel,
  Dialogs,
  Flow,
  StageMenu,
} from '../app/parts.ts';
import { exhibitLesson } from '../lessons/guide.ts';
import { LessonPanel } from '../lessons/parts.ts';
import { NarratorLine } from '../narrator/Narrator.tsx';
import { PanelContent } from '../panels/frame/PanelContent.tsx';
import { LensPanel } from '../panels/LensPanel.tsx';
import { Stage } from '../stage/Stage.tsx';
import { Transport } from '../timeline/Transport.tsx';
import { PREPARED_FLOW } from './prepared-flow.ts';
import { LESSON_STATES } from './prepared-lesson.ts';

/** A component in one of its states, from a prepared view. */
export interface Exhibit {
  readonly name: string;
  readonly scene: FixtureScene;
  readonly width: number;
  readonly height: number;
  readonly look?: Partial<Look>;
  /** Gives it what a prepared view does not have. */
  readonly prepare?: (playground: Playground) => void;
  readonly content: ReactNode;
}

const PANEL = { width: 340, height: 560 } as const;
const STAGE = { width: 1000, height: 560 } as const;
const LINE = { width: 1000, height: 46 } as const;
const CORNER = { x: 8, y: 8 } as const;
/** A menu takes the focus, and the page would scroll there. */
const MENU = {
  scene: 'failover',
  width: 350,
  height: 440,
  content: (
    <div inert>
      <StageMenu />
    </div>
  ),
} as const;

/** Each in a form of its own, or all frames would share one chosen answer. */
const LESSONS = Object.entries(LESSON_STATES).map(([state, open]): Exhibit => ({
  name: `lesson-${state}`,
  scene: 'failover',
  width: 382,
  height: 700,
  prepare: (playground) => exhibitLesson(playground, open),
  content: (
    <form className="gallery-lesson">
      <LessonPanel />
    </form>
  ),
}));
/** One broker each: running, killed, paused, isolated, without its session, recovering. */
const BROKER_STATES = { scene: 'cluster:brokers=6,replicas=3,states=1', content: <Stage /> } as const;
const FLOW = {
  scene: 'failover',
  prepare: ({ store }: Playground) => store.setState({ flow: PREPARED_FLOW }),
  content: <Flow />,
} as const;
const FILES = { scene: 'failover', ...STAGE, content: <PanelContent panel="files" /> } as const;
const SEGMENT = { host: 'b2', path: 'orders-0/00000000000000000000.log', from: 0, dropped: null } as const;

export const EXHIBITS: readonly Exhibit[] = [
  { name: 'stage-failover', scene: 'failover', ...STAGE, content: <Stage /> },
  { name: 'stage-zombie', scene: 'zombie', ...STAGE, content: <Stage /> },
  { name: 'stage-many', scene: 'many', ...STAGE, content: <Stage /> },
  { name: 'stage-broker-states', ...BROKER_STATES, width: 1400, height: 700 },
  { name: 'stage-broker-states-narrow', ...BROKER_STATES, width: 376, height: 560 },
  { name: 'stage-loading', scene: 'loading', ...STAGE, content: <Stage /> },
  { name: 'stage-narrow', scene: 'failover', width: 376, height: 460, content: <Stage /> },
  { name: 'lens', scene: 'failover', ...PANEL, content: <LensPanel /> },
  { name: 'lens-empty', scene: 'loading', ...PANEL, content: <LensPanel /> },
  { name: 'events', scene: 'failover', ...PANEL, content: <EventsPanel /> },
  { name: 'events-empty', scene: 'loading', ...PANEL, content: <EventsPanel /> },
  { name: 'clients', scene: 'failover', ...PANEL, content: <ClientsPanel /> },
  { name: 'znodes', scene: 'failover', ...PANEL, content: <ZnodesPanel /> },
  { name: 'metrics', scene: 'failover', ...PANEL, content: <MetricsPanel /> },
  { name: 'details-empty', scene: 'failover', ...PANEL, content: <DetailsPanel /> },
  {
    name: 'details-dead-broker',
    scene: 'failover',
    ...PANEL,
    look: { selected: { kind: 'machine', host: 'b1' } },
    content: <DetailsPanel />,
  },
  { name: 'configs', scene: 'failover', ...PANEL, content: <ConfigsPanel /> },
  { name: 'controller', scene: 'failover', ...PANEL, content: <ControllerPanel /> },
  {
    name: 'states',
    scene: 'failover',
    ...PANEL,
    look: { selected: { kind: 'machine', host: 'b1' } },
    content: <StatesPanel />,
  },
  { name: 'flow', ...FLOW, width: 1000, height: 660 },
  {
    name: 'flow-empty',
    scene: 'failover',
    ...STAGE,
    prepare: ({ store }) => store.setState({ flow: { ...PREPARED_FLOW, messages: [], waits: [] } }),
    content: <Flow />,
  },
  { name: 'files-segment', ...FILES, look: { files: SEGMENT } },
  { name: 'files-checkpoint', ...FILES, look: { files: { ...SEGMENT, path: 'orders-0/leader-epoch-checkpoint' } } },
  {
    name: 'files-narrow',
    ...FILES,
    width: 390,
    look: { files: SEGMENT },
    content: <PanelContent panel="files" isPhone />,
  },
  ...LESSONS,
  { name: 'narrator', scene: 'failover', ...LINE, content: <NarratorLine greeting={null} /> },
  {
    name: 'greeting',
    scene: 'failover',
    ...LINE,
    content: <NarratorLine greeting={{ step: 1, onStep: () => undefined }} />,
  },
  { name: 'menu-broker', ...MENU, look: { menu: { kind: 'machine', host: 'b2', peer: null, at: CORNER } } },
  { name: 'menu-dead-broker', ...MENU, look: { menu: { kind: 'machine', host: 'b1', peer: null, at: CORNER } } },
  { name: 'menu-partition', ...MENU, look: { menu: { kind: 'partition', at: CORNER } } },
  { name: 'palette', scene: 'failover', width: 1000, height: 138, look: { dialog: 'palette' }, content: <Dialogs /> },
  {
    name: 'dialog-topic',
    scene: 'failover',
    width: 480,
    height: 460,
    look: { dialog: 'createTopic' },
    content: <Dialogs />,
  },
  { name: 'transport', scene: 'failover', ...LINE, content: <Transport /> },
  { name: 'loading', scene: 'loading', width: 480, height: 260, content: <Loading /> },
  { name: 'memory-only', scene: 'memory', ...LINE, content: <MemoryBanner /> },
  {
    name: 'failed',
    scene: 'failed',
    width: 640,
    height: 460,
    content: (
      <Failed
        failure={{
          kind: 'assertion',
          where: 'b2',
          atUs: 24_310_000,
          message: 'expected the high watermark not to fall',
          replayLink: '#/1/fixture?t=24.3s',
        }}
      />
    ),
  },
];
