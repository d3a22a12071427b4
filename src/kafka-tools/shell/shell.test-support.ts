import { builtInScenario } from '../../scenario/built-in/built-in-scenarios.ts';
import type { ShellHost } from './host.ts';
import { playerHost } from './player-host.ts';
import { newEnvironment } from './process.ts';
import { Shell } from './shell.ts';
import type { ClusterSpec, Scenario } from '../../engine/world/scenario.ts';

export interface TestShell {
  readonly host: ShellHost;
  /** Types these lines into a new session and returns everything that it prints. */
  readonly run: (...lines: readonly string[]) => Promise<readonly string[]>;
}

/** Opens a shell on a built-in scenario. `cluster` overrides fields of its cluster. */
export function testShell(
  name = 'first-look',
  cluster: Partial<ClusterSpec> = {},
  opening: Pick<Scenario, 'openMs'> = {},
): TestShell {
  const scenario = builtInScenario(name);
  if (scenario === null || scenario === undefined) throw new Error(`no scenario named ${name}`);
  return shellOn({ ...scenario, ...opening, cluster: { ...scenario.cluster, ...cluster } });
}

export function shellOn(scenario: Scenario): TestShell {
  const environment = newEnvironment(playerHost(scenario, { isInteractive: false }));
  const run = async (...lines: readonly string[]): Promise<readonly string[]> => {
    const printed: string[] = [];
    const shell = new Shell(environment, {
      print: (_kind, line) => printed.push(line),
      echo: () => undefined,
      statusChanged: () => undefined,
    });
    for (const line of lines) shell.type(line);
    shell.endInput();
    await shell.run();
    return printed;
  };
  return { host: environment.host, run };
}
