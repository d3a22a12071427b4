import { Command, Option } from 'commander';
import { type Io, type ExitStatus, printable } from '../kafka-tools/output.ts';
import { builtInScenarios } from '../scenario/built-in/built-in-scenarios.ts';
import type { ImportOptions } from './import-file.ts';
import manifest from '../../package.json' with { type: 'json' };
import {
  parsePort,
  parseDuration,
  parseSeed,
  parseName,
  parseSeedRange,
  parseSeedCount,
  DEFAULT_PORT,
  RepeatableOption,
  parseCount,
} from './arguments.ts';
import type { ClusterMode } from '../engine/world/scenario.ts';
import { addCtl } from './ctl.ts';
import { declareServe, type ServeArguments } from './serve-options.ts';
import { addSimulate } from './simulate-options.ts';
import type { ResultsOptions } from './results.ts';
import type { DrillOptions } from './drill.ts';
import { LANGUAGES, type Language } from '../engine/kernel/language.ts';

const DUMP_LOG_HELP = `
Options, as in kafka-dump-log.sh:
  --files <a,b>             the same as naming the files
  --print-data-log          print keys and values (implies --deep-iteration)
  --deep-iteration          print each record, not only each batch
  --offsets-decoder         decode the records of __consumer_offsets
  --transaction-log-decoder decode the records of __transaction_state
  --share-group-state-decoder
                            decode the records of __share_group_state
  --cluster-metadata-decoder
                            decode the records of __cluster_metadata, in a .log or .checkpoint
  --skip-record-metadata    leave out the metadata of each record
  --verify-index-only       compare an index with its .log and print only mismatches
  --index-sanity-check      run only the check that a broker runs at start-up
  --max-bytes <n>           read at most this many bytes
  --max-message-size <n>    the size of the largest batch`;

const SCENARIO_HELP = `a file, a share link, or one of: ${builtInScenarios.map(({ name }) => name).join(', ')}`;

interface RunOptions {
  readonly until?: number;
  readonly seed?: number;
  readonly mode?: ClusterMode;
  readonly trace?: true;
  readonly requests?: true;
  readonly check?: true;
  readonly lang: Language;
  readonly diskOut?: string;
  readonly traceOut?: string;
  readonly describeGroup?: string;
}

interface LessonsOptions {
  readonly claims?: true;
  readonly check?: true;
  readonly seeds: number;
  readonly lang: Language;
}

/**
 * Declares the commands and options of `highwater`. The command that runs passes its exit status to `finish`. Each one
 * loads its own code, so that `--help` does not wait for the engine. `hide` removes the secrets from a usage error.
 */
export function createProgram(io: Io, finish: (status: number) => void, hide: (error: string) => string): Command {
  const program = new Command('highwater')
    .description('Highwater is an independent model of Apache Kafka. Without a command, it serves the playground.')
    .version(manifest.version)
    .option('--port <n>', `serve on this port instead of ${DEFAULT_PORT}`, parsePort)
    .option('--no-open', 'do not open a browser')
    .enablePositionalOptions()
    .helpCommand(true)
    .addHelpText(
      'after',
      '\nExit status: 0 if all checks pass, 1 if a check fails, 2 for an invalid command or scenario.',
    )
    .exitOverride()
    .configureOutput({
      writeOut: (text) => io.out(text.trimEnd()),
      writeErr: (text) => io.err(text.trimEnd().split('\n').map(printable).join('\n')),
      outputError: (text, write) => write(hide(text).replace(/^error:/, 'highwater:')),
    });

  program.action(async ({ port, open }: { readonly port?: number; readonly open: boolean }) => {
    const [unknown] = program.args;
    if (unknown !== undefined) program.error(`error: unknown command '${unknown}'`);
    await (await import('./serve-page.ts')).servePage({ port: port ?? null, opensBrowser: open }, io);
  });

  addRun(program, io, finish);

  declareServe(program, SCENARIO_HELP).action(async (scenario: string | undefined, options: ServeArguments) =>
    finish(await (await import('./serve.ts')).serve(scenario, options, io)),
  );
  addCtl(program, io, finish);
  addSimulate(program, SCENARIO_HELP, io, finish);
  addDrill(program, io, finish);
  addImportAndExport(program, io, finish);
  addShell(program, io, finish);

  // The options are parsed by the emulation of Kafka's own tool.
  program
    .command('dump-log')
    .description('print a .log, .index, .timeindex, .txnindex or .snapshot file')
    .argument('[file...]')
    .allowUnknownOption()
    .addHelpText('after', DUMP_LOG_HELP)
    .action(async (args: string[]) => {
      const { runDumpLog } = await import('../kafka-tools/dump-log/dump-log.ts');
      const { parseDumpOptions } = await import('../kafka-tools/dump-log/dump-options.ts');
      const { codecs } = await import('../runtime/compression/loaded-codecs.ts');
      const { localFiles } = await import('./local-files.ts');
      finish(runDumpLog(parseDumpOptions(args), io, codecs, localFiles));
    });

  program
    .command('conformance')
    .description('compare the engine with recordings of Apache Kafka (see src/conformance/README.md for the formats)')
    .argument('<folder>')
    .action(async (folder: string) => {
      const { runConformance } = await import('./conformance.ts');
      finish(runConformance(folder, (line) => io.out(printable(line))).failed === 0 ? 0 : 1);
    });

  program
    .command('seed')
    .description('play a swarm seed: inject random faults, repair them, then check recovery and the invariants')
    .argument('<seeds>', 'a seed such as 7, or a range such as 1..20', parseSeedRange)
    .addOption(new Option('--mode <mode>', 'the control plane').choices(['zookeeper', 'kraft']).default('zookeeper'))
    .option('--hardware', 'give the brokers limited hardware, even if the seed draws none')
    .addOption(languageOption())
    .action(
      async (
        seeds: ReturnType<typeof parseSeedRange>,
        { lang, mode, hardware }: { readonly lang: Language; readonly mode: ClusterMode; readonly hardware?: true },
      ) =>
        finish(
          (await import('./seed.ts')).runSeed({ ...seeds, mode, language: lang, needsHardware: hardware === true }, io),
        ),
    );

  program
    .command('lessons')
    .description('list the lessons, print their claims or check them')
    .argument('[lesson...]', 'ids or files; the default is every built-in lesson')
    .addOption(new Option('--claims', 'print what each lesson states, and the conditions behind it').conflicts('check'))
    .option('--check', 'play the solutions and report every false statement')
    .option('--seeds <n>', 'the number of seeds to check', parseSeedCount, 5)
    .addOption(languageOption())
    .action(async (lessons: string[], { claims, check, seeds, lang }: LessonsOptions) => {
      const { runLessons } = await import('./lessons.ts');
      const what = check ? 'check' : claims ? 'claims' : 'list';
      finish(runLessons({ lessons, what, seedCount: seeds, language: lang }, io));
    });

  addTeaching(program, io, finish);

  // Set last, so that the commands do not inherit it.
  program.allowExcessArguments();
  rejectRepeatedOptions(program);
  return program;
}

function addDrill(program: Command, io: Io, finish: (status: number) => void): void {
  program
    .command('drill')
    .description('fail each broker, controller and zone, do a rolling restart, and report what the cluster survives')
    .argument('<scenario...>', `${SCENARIO_HELP}; or any files that import reads`)
    .option('--json', 'print the result as one JSON object')
    .option('--links', 'print a link to every run, not only to the first that is not survived')
    .option('--jobs <n>', 'the number of processes (default: one for each core)', parseCount)
    .addOption(languageOption())
    .action(async (paths: string[], options: DrillOptions) =>
      finish(await (await import('./drill.ts')).drill(paths, options, io)),
    );
}

function addTeaching(program: Command, io: Io, finish: (status: number) => void): void {
  program
    .command('results')
    .description("verify learners' result links by replay, and print a table")
    .argument('<lesson>', 'the file or link of your lesson or course, or the id of a built-in lesson')
    .argument('<file...>', 'texts that contain the result links, or - for standard input')
    .option('--csv', 'print the table as CSV')
    .option('--scores', 'print a row with a score for each learner, as for a course')
    .addOption(new RepeatableOption('--shared <version...>', 'the files or links of earlier versions, oldest first'))
    .addOption(languageOption())
    .action(async (lesson: string, files: readonly string[], options: ResultsOptions) => {
      const { runResults } = await import('./results.ts');
      finish(runResults(lesson, files, options, io));
    });
  program
    .command('site')
    .description('write the page with your lessons and courses, ready for any static host')
    .argument('<folder>', 'where to write; a page that is already there is kept')
    .argument('[file...]', 'lesson and course files, each of which gets a short link')
    .action(async (folder: string, files: readonly string[]) =>
      finish((await import('./site.ts')).writeSite(folder, files, io)),
    );
}

function addShell(program: Command, io: Io, finish: (status: ExitStatus) => void): void {
  program
    .command('shell')
    .description("run Kafka's command-line tools on a simulated cluster, one line of standard input at a time")
    .argument('[input...]', `${SCENARIO_HELP}, or files as for import; start a tutorial from empty-cluster`, [
      'default-cluster',
    ])
    .addOption(modeOption())
    .action(async (paths: readonly string[], { mode }: { readonly mode?: ClusterMode }) =>
      finish(await (await import('./shell.ts')).runShell(paths, mode, io)),
    );
}

function addImportAndExport(program: Command, io: Io, finish: (status: ExitStatus) => void): void {
  program
    .command('import')
    .description("convert config files and the output of Kafka's tools to one scenario, and print it")
    .argument(
      '<files...>',
      "Compose files, Strimzi resources, Kafka or Spring properties, or the output of Kafka's tools; - reads standard input",
    )
    .option('-o, --output <file>', 'write the scenario to this file instead of printing it', parseName)
    .option('--json', 'play the scenario and print the resulting cluster as JSON')
    .addOption(languageOption())
    .action(async (files: string[], options: ImportOptions) =>
      finish((await import('./import-file.ts')).importFiles(files, options, io)),
    );

  program
    .command('export')
    .description("print a Docker Compose file that runs a scenario's cluster on Apache Kafka")
    .argument('<scenario>', SCENARIO_HELP)
    .requiredOption('--compose', 'export a Docker Compose file')
    .option(
      '--at <time>',
      'export the cluster at this simulated time, such as 60s, instead of when it opens',
      parseDuration,
    )
    .action(async (scenario: string, { at }: { readonly at?: number }) =>
      finish((await import('./export-compose.ts')).exportCompose(scenario, at, io)),
    );
}

function modeOption(): Option {
  return new Option('--mode <mode>', "the control plane (default: the scenario's)").choices(['kraft', 'zookeeper']);
}

function languageOption(): Option {
  return new Option('--lang <language>', 'the language of the output').choices(LANGUAGES).default('en');
}

/** Commander would keep the last value and silently drop the others. */
function rejectRepeatedOptions(command: Command): void {
  command.commands.forEach(rejectRepeatedOptions);
  for (const option of command.options) {
    if (option instanceof RepeatableOption) continue;
    let count = 0;
    command.on(`option:${option.name()}`, () => {
      if (++count > 1) command.error(`error: --${option.name()} was specified more than once`);
    });
  }
}

function addRun(program: Command, io: Io, finish: (status: ExitStatus) => void): void {
  program
    .command('run')
    .description(
      'run a scenario or a recording, then print its events, the results of its claims (checks) and the trace hash',
    )
    .argument('<scenario>', SCENARIO_HELP)
    .option('--until <time>', 'stop at this simulated time, such as 60s; later claims count as failed', parseDuration)
    .option('--seed <n>', "use another random seed; claims may hold only with the scenario's own", parseSeed)
    .addOption(modeOption())
    .option('--trace', 'also print every trace event')
    .option('--check', 'exit with 1 if an acknowledged record was lost, even where Kafka allows that')
    .option('--requests', "list a recording's requests and records instead of replaying it")
    .addOption(languageOption())
    .option(
      '--disk-out <dir>',
      "write each machine's files, unflushed data included, to a new or empty folder",
      parseName,
    )
    .option('--trace-out <file>', 'write every trace event as JSON Lines', parseName)
    .option(
      '--describe-group <name>',
      'describe a consumer group at the end, as kafka-consumer-groups.sh does',
      parseName,
    )
    .action(async (scenario: string, options: RunOptions) => {
      if (options.requests === true) return finish((await import('./list-requests.ts')).listRequests(scenario, io));
      const { runScenario } = await import('./run-scenario.ts');
      const {
        until = null,
        seed = null,
        mode = null,
        trace = false,
        check = false,
        lang,
        diskOut = null,
        traceOut = null,
        describeGroup = null,
      } = options;
      finish(
        runScenario(
          { scenario, untilMs: until, seed, mode, trace, check, language: lang, diskOut, traceOut, describeGroup },
          io,
        ),
      );
    });
}
