import { readFileSync, writeFileSync } from 'node:fs';
import { unzipSync } from 'fflate';
import { RELEASE_VERSIONS } from '../../../engine/kernel/release.ts';
import { BUILT_IN_LESSONS } from '../../../lessons/course/course.ts';
import { kafkaClassPath } from '../class-path.ts';
import { runProgram } from '../java-process.ts';
import { printLine, type Checks } from '../report.ts';
import { TOOL_CLASSES } from '../../../kafka-tools/commands/tool-classes.ts';

/** `production.long.test.ts` reads this recording, so that it needs no Java. */
const FOUND_IN_JARS = new URL('found-in-jars.json', import.meta.url);
const ADVICE = BUILT_IN_LESSONS.flatMap(({ production }) => production ?? []);
/** These tools list the options of each subcommand in that subcommand's help. */
const HAS_SUBCOMMANDS = new Set(['kafka-cluster', 'kafka-features', 'kafka-metadata-quorum', 'kafka-transactions']);

/** Checks the metric names, log phrases and command options of the lessons' "In production" against Kafka 4.4. */
export function checkProductionAdvice({ records }: { readonly records: boolean }, checks: Checks): void {
  printLine(`Kafka ${RELEASE_VERSIONS['4.4']}: the metrics, log phrases and options that the lessons name`);
  const phrases = [...new Set(ADVICE.flatMap(({ metrics = [], logs = [] }) => [...metrics, ...logs]))].sort();
  const classes = readKafkaClasses();
  // A class file has its string constants as plain text.
  const bytes = Buffer.concat([...classes.values()]);
  const found = phrases.filter((phrase) => bytes.includes(phrase));
  for (const phrase of phrases)
    checks.check(`its jars contain "${phrase}"`, found.includes(phrase) ? null : 'not found');
  if (records) writeFileSync(FOUND_IN_JARS, `${JSON.stringify(found, null, 2)}\n`);
  checkOptions([...classes.keys()], checks);
}

/** Returns the class files of Kafka's own jars by class name. */
function readKafkaClasses(): ReadonlyMap<string, Uint8Array> {
  const files = kafkaClassPath(RELEASE_VERSIONS['4.4'])
    .split(':')
    .filter((jar) => jar.includes('/org/apache/kafka/'))
    .flatMap((jar) => Object.entries(unzipSync(readFileSync(jar), { filter: ({ name }) => name.endsWith('.class') })));
  return new Map(files.map(([path, bytes]) => [path.replace('.class', '').replaceAll('/', '.'), bytes]));
}

/** Checks that each option of each command is in the real tool's help. No tool connects to a cluster. */
function checkOptions(classNames: readonly string[], checks: Checks): void {
  const calls = ADVICE.flatMap(({ commands = [] }) =>
    commands.flatMap((line) => line.match(/\bkafka-[a-z-]+\.sh [^|;&]*/g) ?? []),
  );
  const helps = new Map<string, string>();
  const listedBy = (...program: readonly string[]): readonly string[] => {
    const help = helps.get(program.join()) ?? readHelp(program);
    helps.set(program.join(), help);
    return optionsIn(help);
  };
  for (const call of new Set(calls)) {
    const [script = '', ...words] = call.split(' ');
    const tool = script.replace('.sh', '') as keyof typeof TOOL_CLASSES;
    const className = classNames.find((name) => name.endsWith(`.${TOOL_CLASSES[tool]}`));
    if (className === undefined) throw new Error(`Kafka has no class for ${script}.`);
    const subcommand = HAS_SUBCOMMANDS.has(tool) ? words.find((word) => /^[a-z][a-z-]*$/.test(word)) : undefined;
    const known = new Set([
      ...listedBy(className),
      ...(subcommand === undefined ? [] : listedBy(className, subcommand)),
    ]);
    const unknown = optionsIn(call).filter((option) => !known.has(option));
    checks.check(call, unknown.length === 0 ? null : `the help does not list ${unknown.join(', ')}`);
  }
}

/** Returns a tool's help. The tools differ in the stream that they print it to, and in their exit status. */
function readHelp(program: readonly string[]): string {
  const args = ['-XX:TieredStopAtLevel=1', '-cp', kafkaClassPath(RELEASE_VERSIONS['4.4']), ...program, '--help'];
  const { out, err } = runProgram('java', args, { timeoutMs: 60_000 });
  return out + err;
}

function optionsIn(text: string): readonly string[] {
  return text.match(/--[a-z]+(?:[.-][a-z]+)*/g) ?? [];
}
