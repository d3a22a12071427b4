import type { ClusterMode } from '../engine/world/scenario.ts';
import type { Lesson } from './format/lesson.ts';

/** The config for a broker's session timeout, which keeps its value when the mode changes. */
const SESSION_TIMEOUT: Readonly<Record<ClusterMode, string>> = {
  zookeeper: 'zookeeper.session.timeout.ms',
  kraft: 'broker.session.timeout.ms',
};

/** Returns the modes in which a lesson can run. */
export function modesOf({ modes, run }: Lesson): readonly ClusterMode[] {
  return modes ?? [run.cluster.mode];
}

/** Returns the lesson with its cluster in the given mode, or unchanged if it cannot run in that mode. */
export function inMode(lesson: Lesson, mode: ClusterMode): Lesson {
  const { run } = lesson;
  const { cluster } = run;
  if (mode === cluster.mode || !modesOf(lesson).includes(mode)) return lesson;
  const brokerConfigs = Object.fromEntries(
    Object.entries(cluster.brokerConfigs).map(([name, value]) => [
      name === SESSION_TIMEOUT[cluster.mode] ? SESSION_TIMEOUT[mode] : name,
      value,
    ]),
  );
  return { ...lesson, run: { ...run, cluster: { ...cluster, mode, brokerConfigs } } };
}

/** Returns the lesson in each of its modes, starting with its default. */
export function inEachMode(lesson: Lesson): readonly Lesson[] {
  return [...new Set([lesson.run.cluster.mode, ...modesOf(lesson)])].map((mode) => inMode(lesson, mode));
}

/** Returns the lesson in its other mode if it has something else to say there, unless it is for beginners. */
export function otherModesWorthPlaying(lesson: Lesson): readonly Lesson[] {
  const differs = [...lesson.situation, ...lesson.explanation].some(({ mode }) => mode !== undefined);
  return differs && lesson.assumes === undefined ? inEachMode(lesson).slice(1) : [];
}
