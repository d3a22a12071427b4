import { runOfScenario } from '../app/files/parse-import.ts';
import { composeFile } from '../kafka-tools/export/compose-file.ts';
import { realClusterOf } from '../kafka-tools/export/real-cluster.ts';
import type { ExitStatus, Io } from '../kafka-tools/output.ts';
import { newPlayer } from '../runtime/in-process/player.ts';
import { openingTimeOf } from '../scenario/built-in/opening-time.ts';
import { viewAt } from './cluster-report.ts';
import { findScenario } from './scenario-file.ts';

/**
 * Prints the compose file of a scenario's cluster at a time. The default is the time at which the page opens the
 * scenario, but no earlier than a cluster needs to create its topics.
 */
export function exportCompose(argument: string, atMs: number | undefined, io: Io): ExitStatus {
  const scenario = findScenario(argument);
  const atUs = atMs === undefined ? Math.max(openingTimeOf(scenario), openingTimeOf({})) : Math.round(atMs * 1000);
  const view = viewAt(newPlayer(scenario), atUs / 1000);
  io.out(composeFile(realClusterOf(runOfScenario(scenario, atUs), view)).trimEnd());
  return 0;
}
