import { delimiter, join } from 'node:path';
import { setImmediate as yieldToEvents } from 'node:timers/promises';
import { codeExercises } from '../../../lessons/course/code/chapter.ts';
import { difference, type Checks } from '../report.ts';
import { Brokers, STABLE_REPLICAS } from './brokers.ts';
import { TIMED_CASES } from './cases.ts';
import { compareCase, titleOf, verdictOf } from './compare-cases.ts';
import {
  checkDownloadsCompile,
  checkHostileText,
  checkLessonCodeCompiles,
  checkRandomPrograms,
} from './compile-check.ts';
import { Operator } from './operator.ts';
import { outputOf, SMALL_JVM } from '../java-process.ts';
import { addClass, compileProjects, describeJavacErrors, unpackProject } from './projects.ts';
import { ReadmeProject } from './readme-check.ts';
import { RealApplication, type RealSite } from './real-application.ts';
import { RealCase } from './real-case.ts';
import { simulateCases, type SimulatedCase } from './simulate.ts';
import {
  openWrongProgramsRun,
  playProgram,
  simulateProgram,
  WARM_UP_PROGRAM,
  WRONG_DATABASE,
  WRONG_PROGRAMS,
} from './wrong-programs.ts';

/** Most of a case is spent waiting for a session to expire, so more of them can run than there are cores. */
const CONCURRENT_CASES = 7;

interface Case {
  readonly simulated: SimulatedCase;
  readonly application: RealApplication;
}

type Job = () => Promise<void>;

/** Compares the download, the compiler and the interpreter with Java. `pattern` selects exercises and other parts. */
export async function checkCodeExercises(folder: string, pattern: RegExp, checks: Checks): Promise<void> {
  const brokers = new Brokers(folder);
  let operator: Operator | null = null;
  try {
    const [prepared] = await Promise.all([prepare(folder, pattern), brokers.start()]);
    const { readme, libraries, helpers, cases, wrong, warmUp } = prepared;
    operator = new Operator(helpers, brokers.bootstrap.direct);
    for (const topic of ['__consumer_offsets', '__transaction_state'])
      await operator.call('createTopic', topic, STABLE_REPLICAS);
    const site = await withClassArchive({ brokers, operator, libraries, jvmOptions: [] }, warmUp);

    const isTimed = ({ simulated }: Case): boolean => TIMED_CASES.includes(simulated.name);
    const failsLeader = ({ simulated }: Case): boolean => simulated.fault.kind === 'leaderFailure';
    const play = (one: Case): Promise<void> => checkCase(one, site, () => Promise.resolve(), checks);
    const run = openWrongProgramsRun();
    const wrongJobs = wrong.map(({ title, spec, application }): Job => {
      const ours = simulateProgram(spec, run);
      return () => record(checks, title, async () => difference(await playProgram(spec, application, site), ours));
    });
    await Promise.all(cases.filter(isTimed).map(play));
    await checkLeaderFailures(cases.filter(failsLeader), site, checks);
    const title = 'README: Maven builds a solution, whose two instances bill each order';
    await runJobs(CONCURRENT_CASES, [
      ...(pattern.test(title) ? [() => record(checks, title, () => readme.run(brokers.bootstrap.direct))] : []),
      ...cases
        .filter((one) => !isTimed(one) && !failsLeader(one))
        .toSorted((a, b) => b.simulated.result.endUs - a.simulated.result.endUs)
        .map((one) => () => play(one)),
      ...wrongJobs,
    ]);
    // This plays lessons, which blocks the thread. A hook that waited for it would exceed max.poll.interval.ms.
    if (pattern.test('javac')) await checkJavac({ folder, libraries, helpers }, checks);
  } finally {
    operator?.close();
    brokers.close();
  }
}

/** Plays the cases in the simulation, and builds everything that Java will run. */
async function prepare(folder: string, pattern: RegExp) {
  const readme = new ReadmeProject(folder);
  const [libraries, cases] = await Promise.all([readme.build(), prepareCases(folder, pattern)]);
  const wrong = Object.entries(WRONG_PROGRAMS)
    .map(([name, spec], i) => ({ title: `wrong program, ${name}`, spec, name: `wrong${i}` }))
    .filter(({ title }) => pattern.test(title))
    .map(({ title, spec, name }) => ({
      title,
      spec,
      application: new RealApplication(folder, name, spec, WRONG_DATABASE),
    }));
  const warmUp = new RealApplication(folder, 'warm-up', WARM_UP_PROGRAM, WRONG_DATABASE);
  const applications = [warmUp, ...[...cases, ...wrong].map(({ application }) => application)];
  return { readme, libraries, cases, wrong, warmUp, helpers: await compileHarness(folder, applications, libraries) };
}

async function prepareCases(folder: string, pattern: RegExp): Promise<readonly Case[]> {
  const cases: Case[] = [];
  for (const lesson of codeExercises.lessons.filter(({ id }) => pattern.test(id))) {
    // The brokers start in the meantime.
    await yieldToEvents();
    for (const simulated of simulateCases(lesson)) {
      const application = new RealApplication(folder, `case${cases.length}`, simulated.spec, simulated.database);
      cases.push({ simulated, application });
    }
  }
  return cases;
}

/** Compiles the operator and the applications, and returns a class path with the operator and a project's helpers. */
async function compileHarness(
  folder: string,
  applications: readonly RealApplication[],
  libraries: string,
): Promise<string> {
  const operator = unpackProject(
    join(folder, 'operator'),
    { program: [], topic: 'none' },
    { name: 'operator', database: {} },
  );
  addClass(operator, 'Operator');
  const projects = [operator, ...applications.map(({ project }) => project)];
  for (const [i, errors] of (await compileProjects(projects, libraries)).entries())
    if (errors.length > 0) throw new Error(`${projects[i]} does not compile: ${describeJavacErrors(errors)}`);
  return [libraries, join(operator, 'classes'), join(operator, 'src/main/resources')].join(delimiter);
}

/** Runs one application, and archives the classes that it loads. Each later JVM starts faster with that archive. */
async function withClassArchive(site: RealSite, warmUp: RealApplication): Promise<RealSite> {
  const list = join(warmUp.project, 'classes.txt');
  const ending = await playProgram(WARM_UP_PROGRAM, warmUp, {
    ...site,
    jvmOptions: [`-XX:DumpLoadedClassList=${list}`],
  });
  if (!ending.startsWith('exit code 0')) throw new Error(`A correct program has failed:\n${ending}`);
  const archive = `-XX:SharedArchiveFile=${join(warmUp.project, 'classes.jsa')}`;
  await outputOf([
    'java',
    ...SMALL_JVM,
    '-Xshare:dump',
    `-XX:SharedClassListFile=${list}`,
    archive,
    '-cp',
    site.libraries,
  ]);
  return { ...site, jvmOptions: [archive] };
}

async function checkJavac(
  site: { readonly folder: string; readonly libraries: string; readonly helpers: string },
  checks: Checks,
): Promise<void> {
  await checkDownloadsCompile(site, checks);
  await checkLessonCodeCompiles(site, checks);
  await checkHostileText(site, checks);
  await checkRandomPrograms(site.folder, site.helpers, checks);
}

/** Kills the leader that the cases share, once each of them is ready for it or has ended. */
async function checkLeaderFailures(cases: readonly Case[], site: RealSite, checks: Checks): Promise<void> {
  const awaited = new Set(cases);
  const held: (() => void)[] = [];
  const arrive = (one: Case): Promise<void> =>
    new Promise((resolve) => {
      held.push(resolve);
      awaited.delete(one);
      if (awaited.size > 0) return;
      site.brokers.killFailingLeader();
      for (const release of held.splice(0)) release();
    });
  await Promise.all(
    cases.map(async (one) => {
      await checkCase(one, site, () => arrive(one), checks);
      await arrive(one);
    }),
  );
}

async function checkCase(
  { simulated, application }: Case,
  site: RealSite,
  failLeader: Job,
  checks: Checks,
): Promise<void> {
  const title = `${titleOf(simulated)}: ${verdictOf(simulated.result.violation)}`;
  const real = new RealCase(site, simulated, application, failLeader);
  await record(checks, title, async () => compareCase(await real.play(), simulated));
}

/** Records a comparison. One that throws has failed, and the others go on. */
async function record(checks: Checks, title: string, compare: () => Promise<string | null>): Promise<void> {
  checks.check(title, await compare().catch((error: unknown) => String(error)));
}

async function runJobs(concurrency: number, jobs: readonly Job[]): Promise<void> {
  const queue = jobs.values();
  const work = async (): Promise<void> => {
    for (const job of queue) await job();
  };
  await Promise.all(Array.from({ length: concurrency }, work));
}
