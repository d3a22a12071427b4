import { NO_CODECS, type Codecs } from '../kernel/codecs.ts';
import type { ProgramGroup, Programs } from '../machine/process-kinds.ts';
import { CLIENT_PROGRAMS } from '../machine/programs/clients.ts';
import { KRAFT_PROGRAMS } from '../machine/programs/kraft.ts';
import { ZOOKEEPER_PROGRAMS } from '../machine/programs/zookeeper.ts';
import type { Scenario } from './scenario.ts';
import type { World } from './world-state.ts';
import { newWorldWith } from './world.ts';

const PROGRAMS = { kraft: KRAFT_PROGRAMS, zookeeper: ZOOKEEPER_PROGRAMS, clients: CLIENT_PROGRAMS };

/** Returns a group's programs, for hosts that load all of them at the start. */
export function programsOf(group: ProgramGroup): Programs {
  return PROGRAMS[group];
}

export interface WorldOptions {
  /** The compression codecs. Without them, nothing can be compressed or decompressed. */
  readonly codecs?: Codecs;
}

/** Creates a world at time zero that can run every program. */
export function newWorld(scenario: Scenario, seed: number = scenario.seed, options: WorldOptions = {}): World {
  return newWorldWith({ codecs: options.codecs ?? NO_CODECS, programsOf }, scenario, seed);
}
