import { delimiter, join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { completeSpec, type ApplicationSpec } from '../../../engine/client/application/application-spec.ts';
import { hasUniqueIndex, tablesOf } from '../../../engine/client/application/statements.ts';
import type { DatabaseSpec } from '../../../engine/client/database/database-state.ts';
import type { Place } from '../../../lessons/format/code-exercise.ts';
import { FAILING_REPLICAS, STABLE_REPLICAS, type Brokers } from './brokers.ts';
import { Instance, type Launch } from './instance.ts';
import { instrument } from './instrument.ts';
import type { Operator } from './operator.ts';
import { SMALL_JVM } from '../java-process.ts';
import { unpackProject } from './projects.ts';

const TIMEOUT_MS = 300_000;

/** What all real runs share. */
export interface RealSite {
  readonly brokers: Brokers;
  readonly operator: Operator;
  readonly libraries: string;
  /** Further options for the applications' JVMs. */
  readonly jvmOptions: readonly string[];
}

/** A downloaded application with hooks. A prefix gives it topics, a group and client ids of its own. */
export class RealApplication {
  readonly project: string;
  readonly prefix: string;
  /** Every JVM that has been started, in order. */
  readonly instances: Instance[] = [];
  readonly #spec: ApplicationSpec;
  readonly #database: DatabaseSpec;

  constructor(folder: string, name: string, spec: ApplicationSpec, database: DatabaseSpec) {
    const { topic, outputTopic, group } = completeSpec(spec);
    const prefix = `${name}-`;
    const own = { ...spec, topic: prefix + topic, outputTopic: prefix + outputTopic, group: prefix + group };
    this.prefix = prefix;
    this.#spec = spec;
    this.#database = database;
    this.project = unpackProject(join(folder, name), own, { name, database });
    instrument(this.project, spec.program);
  }

  /** Creates the topics and tables. `failingTopic` gets the leader that will be killed. */
  async prepare({ operator }: RealSite, failingTopic: string | null): Promise<void> {
    const { program, topic, outputTopic, deadLetterTopic } = completeSpec(this.#spec);
    const hasDeadLetters = program.includes('validate');
    for (const name of new Set([topic, outputTopic, ...(hasDeadLetters ? [deadLetterTopic] : [])]))
      await operator.call(
        'createTopic',
        this.prefix + name,
        name === failingTopic ? FAILING_REPLICAS : STABLE_REPLICAS,
      );
    if (tablesOf(program).length === 0) return;
    await operator.call('createTables', this.project, [hasUniqueIndex(program, 'bills')]);
    await operator.call('writeTable', this.project, ['orders', ...(this.#database.orders ?? [])]);
    await operator.call('writeTable', this.project, ['requests', ...(this.#database.newOrders ?? [])]);
  }

  start(
    { brokers, libraries, jvmOptions }: RealSite,
    options: { readonly name: string; readonly route: keyof Brokers['bootstrap'] } & Pick<Launch, 'beforeLine'>,
  ): Instance {
    const classPath = [libraries, join(this.project, 'classes'), join(this.project, 'src/main/resources')].join(
      delimiter,
    );
    const args = ['--bootstrap-server', brokers.bootstrap[options.route], '--instance', this.prefix + options.name];
    const instance = new Instance({
      project: this.project,
      program: this.#spec.program,
      words: [...SMALL_JVM, ...jvmOptions, '-cp', classPath, 'example.Application', ...args],
      beforeLine: options.beforeLine,
    });
    this.instances.push(instance);
    return instance;
  }

  read({ operator }: RealSite, place: Place): Promise<readonly string[]> {
    if ('table' in place) return operator.call('readTable', this.project, [place.table]);
    return operator.call('readTopic', this.prefix + place.topic);
  }

  /** Waits for a condition. After a timeout it throws with the applications' logs. */
  async waitUntil(what: string, holds: () => boolean | Promise<boolean>): Promise<void> {
    for (const endMs = performance.now() + TIMEOUT_MS; !(await holds()); await sleep(200)) {
      if (performance.now() < endMs) continue;
      const logs = this.instances.map(({ exitCode, log }) => `Exit code ${exitCode}: ${log}`);
      throw new Error([`Java did not get to ${what} in ${TIMEOUT_MS} ms.`, ...logs].join('\n'));
    }
  }

  stop(): void {
    for (const instance of this.instances) instance.signal('SIGKILL');
  }
}
