import type { Codecs } from '../kernel/codecs.ts';
import type { InstantUs, Offset } from '../kernel/units.ts';
import type { Topology } from '../machine/contract.ts';
import type { Runner } from '../machine/runner.ts';
import type { Command } from './command.ts';
import type { Scenario } from './scenario.ts';
import type { TimingProfile } from './timing-profile.ts';
import { arrayGet } from '../kernel/persistent-array.ts';
import type { ProgramGroup, Programs } from '../machine/process-kinds.ts';

/** The code that a host provides to a world. */
export interface WorldCode {
  readonly codecs: Codecs;
  readonly programsOf: (group: ProgramGroup) => Programs;
}

/**
 * The state of one run: its machines by rank and the commands issued so far. The top level is mutable and each
 * machine's state is immutable, so a checkpoint needs only references and copied heaps. Tests, the history Worker and
 * the per-machine live Workers all use it.
 */
export interface World extends WorldCode {
  readonly scenario: Scenario;
  readonly seed: number;
  readonly profile: TimingProfile;
  readonly runners: Runner[];
  topology: Topology;
  nowUs: InstantUs;
  /** The minimum latency of any link, before which one machine cannot affect another. */
  lookaheadUs: number;
  /** The issued commands, starting with the one whose id is `firstCommandId`. */
  readonly commands: IssuedCommand[];
  /** This is 0, unless a run without an end has dropped its earlier commands. */
  firstCommandId: number;
  stepCount: number;
  /** The end of the metadata records whose commit has been traced. */
  reportedMetadataOffset: Offset;
}

export interface IssuedCommand {
  readonly id: number;
  readonly atUs: InstantUs;
  readonly command: Command;
}

export function runnerOf(world: World, host: string): Runner | undefined {
  return world.runners.find((runner) => runner.environment.spec.host === host);
}

/** Returns a sequence number that keeps simultaneous commands in order, even if one produces several events. */
export function commandSequence(id: number, part: number): number {
  return 1000 + id * 1000 + part;
}

/** Returns the id that the next command gets. */
export function nextCommandId(world: World): number {
  return world.firstCommandId + world.commands.length;
}

/** Frees the commands that were issued so far. Later commands continue their numbering. */
export function dropCommands(world: World): void {
  world.firstCommandId = nextCommandId(world);
  world.commands.length = 0;
}

/** Returns whether the link from `from` to `to` is cut. */
export function isCut(from: Runner, to: Runner): boolean {
  const rank = to.environment.spec.rank;
  return arrayGet(from.state.links, rank)?.cut ?? false;
}
