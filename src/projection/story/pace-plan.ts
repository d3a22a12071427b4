import type { InstantUs } from '../../engine/kernel/units.ts';
import { LOST_SETTLES } from './project-story.ts';
import { DISK_EFFECT_US, type StoryStep } from './story-view.ts';

/** The wall time that Auto gives a labelled trip, an effect, a lost message and, at most, a wait. */
const TRIP_US = 1_400_000;
const EFFECT_US = 500_000;
const LOSS_US = 2_000_000;
const WAIT_US = 2_000_000;
/** The wall time for many requests in a row, whose progress the stage draws. */
const PROGRESS_US = 3_000_000;
/** A wait that is too short to be named is cut to this. */
const PAUSE_US = 700_000;
const NAMED_WAIT_US = 3_000_000;

/** An interval of virtual time that Auto plays at a speed of its own. */
export interface PaceSegment {
  readonly fromUs: InstantUs;
  readonly untilUs: InstantUs;
  /** Virtual time per wall time. */
  readonly speed: number;
  /** Whether it compresses a wait that is long enough to name. */
  readonly isWait: boolean;
  /** The step that it shows, or that a wait ends with. */
  readonly step: StoryStep;
}

/** How to play the coming part of a run, as long as no command is issued. */
export interface PacePlan {
  /** The id of the latest command that the plan knows, or -1. */
  readonly lastCommandId: number;
  /** Ascending and disjoint. */
  readonly segments: readonly PaceSegment[];
}

/**
 * Slows down for each step. The waits between the steps within `hurried` are compressed.
 * `settleUs` is the virtual time over which the stage draws an effect. `isHeld` selects the steps that Disk draws for longer.
 */
export function paceSegments(
  steps: readonly StoryStep[],
  settleUs: number,
  hurried: { readonly fromUs: InstantUs; readonly untilUs: InstantUs } | null,
  isHeld: (step: StoryStep) => boolean = () => false,
): readonly PaceSegment[] {
  const spans = [
    ...steps.flatMap((step) => spansOf(step, settleUs)),
    ...steps
      .filter(isHeld)
      .map((step) => ({ fromUs: step.atUs, untilUs: step.atUs + DISK_EFFECT_US, speed: 1, isWait: false, step })),
  ];
  const edges = [
    ...new Set([...(hurried === null ? [] : [hurried.fromUs]), ...spans.flatMap((one) => [one.fromUs, one.untilUs])]),
  ];
  edges.sort((a, b) => a - b);
  return edges.flatMap((fromUs, i) => {
    const untilUs = edges[i + 1];
    if (untilUs === undefined) return [];
    const [slowest] = spans
      .filter((span) => span.fromUs <= fromUs && untilUs <= span.untilUs)
      .sort((a, b) => a.speed - b.speed);
    if (slowest !== undefined) return [{ ...slowest, fromUs, untilUs }];
    const next = spans.filter((span) => span.fromUs === untilUs);
    const step = (next.find((span) => span.step.kind === 'decision') ?? next[0])?.step;
    const waitUs = untilUs - fromUs;
    const isHurried = hurried !== null && fromUs >= hurried.fromUs && untilUs < hurried.untilUs;
    if (!isHurried || step === undefined || waitUs <= PAUSE_US) return [];
    // A decision ends a timeout, which is worth naming even if little of it is left.
    const isWait = waitUs >= (step.kind === 'decision' ? NAMED_WAIT_US / 2 : NAMED_WAIT_US);
    return [{ fromUs, untilUs, speed: waitUs / (isWait ? Math.min(WAIT_US, 0.8 * waitUs) : PAUSE_US), isWait, step }];
  });
}

function spansOf(step: StoryStep, settleUs: number): readonly PaceSegment[] {
  const span = (fromUs: InstantUs, lengthUs: number, wallUs: number): PaceSegment => ({
    fromUs,
    untilUs: fromUs + lengthUs,
    speed: lengthUs / wallUs,
    isWait: false,
    step,
  });
  if (step.kind === 'decision') return [span(step.atUs, settleUs, EFFECT_US)];
  const { state, sentUs, arrivesUs, content } = step.message;
  if (state === 'lost') return [span(step.atUs, settleUs * LOST_SETTLES, LOSS_US)];
  // A trip on a slowed link takes as long as a wait.
  const tripUs = arrivesUs - sentUs;
  const sinceUs = content.kind === 'controlPlane' ? content.sinceUs : undefined;
  return [
    ...(sinceUs === undefined ? [] : [span(sinceUs, sentUs - sinceUs, PROGRESS_US)]),
    span(sentUs, tripUs, Math.max(TRIP_US, Math.min(WAIT_US, tripUs))),
    span(arrivesUs, settleUs, EFFECT_US),
  ];
}

/** Returns the time of a step's arrival or decision. */
export function outcomeUsOf(step: StoryStep): InstantUs {
  return step.kind === 'message' && step.message.state !== 'lost' ? step.message.arrivesUs : step.atUs;
}
