import { delimiter, join } from 'node:path';
import * as fc from 'fast-check';
import type { ApplicationSpec } from '../../../engine/client/application/application-spec.ts';
import { compileError, type CompileError } from '../../../engine/client/application/compile.ts';
import { STATEMENT_NAMES, type Program } from '../../../engine/client/application/statements.ts';
import { required } from '../../../engine/kernel/assert.ts';
import { isValidOrder, orderIdOf } from '../../../engine/protocol/database-messages.ts';
import { javaProjectFiles } from '../../../kafka-tools/java-project/java-project.ts';
import { codeExercises } from '../../../lessons/course/code/chapter.ts';
import { applicationWith, startingCode } from '../../../lessons/code/exercise-code.ts';
import { BUILT_IN_LESSONS } from '../../../lessons/course/course.ts';
import { lessonExcerpts } from '../../lesson-excerpts.ts';
import { userText } from '../../user-text.ts';
import { difference, printLine, type Checks } from '../report.ts';
import { outputOf, SMALL_JVM } from '../java-process.ts';
import {
  addClass,
  compileProjects,
  describeJavacErrors,
  SOURCE_FOLDER,
  unpackProject,
  writeInto,
  type JavacError,
} from './projects.ts';
import { randomPrograms } from './random-programs.ts';

const PROGRAM_COUNT = 400;
const OWN_LIMITS: readonly CompileError['kind'][] = ['tooLong', 'nestedConstructor', 'secondCatch'];

/** javac's code for each error that both compilers must find in the same line. The others are syntax errors. */
const JAVAC_CODES: Partial<Record<CompileError['kind'], RegExp>> = {
  undeclared: /cant\.resolve/,
  redeclared: /already\.defined/,
  outsideLoop: /outside\.(switch\.)?loop/,
  unreachable: /unreachable\.stmt/,
};

const JAVA_SYNTAX = [
  '\\u0022',
  '\\\\u000a',
  '\uD800\\',
  '\uD800\\u0022',
  '\\\uD800\\\\é',
  '"""',
  '*/',
  '"); System.exit(7); //',
];
const UNUSUAL_ORDERS = ['#1', 'a #12  ', '#1\n', '#1 #2', '#x', '\u00A0a\uFEFF', '\u001Fa\u0085', '#١'];

export interface Site {
  readonly folder: string;
  /** The class path of the libraries that the pom names. */
  readonly libraries: string;
}

/** Compiles the unchanged download of each exercise's starting code and solution. */
export async function checkDownloadsCompile({ folder, libraries }: Site, checks: Checks): Promise<void> {
  const projects = codeExercises.lessons.flatMap(({ id, code, run }) => {
    const exercise = required(code, 'an exercise');
    const options = { name: exercise.client, database: run.cluster?.database ?? {} };
    return Object.entries({ 'starting code': startingCode(exercise), solution: exercise.solution }).map(
      ([name, version]) => ({
        title: `${id}: the ${name} compiles`,
        path: unpackProject(join(folder, `${id} ${name}`), applicationWith(exercise, version), options),
      }),
    );
  });
  const results = await compileProjects(
    projects.map(({ path }) => path),
    libraries,
  );
  for (const [i, { title }] of projects.entries()) checks.check(title, describeJavacErrors(results[i] ?? []) || null);
}

/** Compiles what lessons show of Java: the Code panel before and after the solution, and "In production". */
export async function checkLessonCodeCompiles({ folder, libraries }: Site, checks: Checks): Promise<void> {
  const projects = BUILT_IN_LESSONS.flatMap((lesson) => {
    const listings = lesson.showsCode === undefined ? [] : [...lessonExcerpts(lesson)].flat();
    const snippets = [...listings.map(({ lines }) => lines.map(({ text }) => text)), lesson.production?.code ?? []]
      .map((lines) => lines.join('\n'))
      .filter((text) => text !== '');
    const path = join(folder, `lesson ${lesson.id}`);
    for (const [i, snippet] of [...new Set(snippets)].entries())
      writeInto(path, `Snippet${i}.java`, classAround(snippet, i));
    return snippets.length === 0 ? [] : { id: lesson.id, path };
  });
  const results = await compileProjects(
    projects.map(({ path }) => path),
    libraries,
  );
  for (const [i, { id }] of projects.entries())
    checks.check(`${id}: its Java compiles`, describeJavacErrors(results[i] ?? []) || null);
}

/** Returns a class that declares the variables and helpers that a lesson's Java may take for granted. */
function classAround(snippet: string, index: number): string {
  return `import java.time.*;
import java.util.*;
import org.apache.kafka.clients.consumer.*;
import org.apache.kafka.clients.producer.*;
import org.apache.kafka.common.*;
import org.apache.kafka.common.errors.*;

abstract class Snippet${index} {
    static class InvalidOrderException extends RuntimeException {}
    interface Database { void insertBillIfAbsent(String order); }
    Database db;
    Properties props, producerProps;
    KafkaProducer<String, String> producer;
    ${snippet.includes('KafkaShareConsumer') ? 'KafkaShareConsumer' : 'KafkaConsumer'}<String, String> consumer;
    ConsumerRecords<String, String> records;
    ConsumerRecord<String, String> record;
    List<String> orders;
    String key, value, order, customerId;
    boolean ok;
    Duration timeout;
    abstract AcknowledgeType process(ConsumerRecord<String, String> record);
    abstract List<String> process(ConsumerRecords<String, String> records);
    abstract boolean tryProcess(ConsumerRecord<String, String> record);
    abstract void pauseForOneSecond(TopicPartition partition);
    abstract void sendAllAndWait(String topic, List<String> values);
    abstract void log(Exception error);
    abstract void saveForInspection(java.nio.ByteBuffer value);

    void run() throws Exception {
${snippet}
    }
}`;
}

/** Compiles a project that has hostile text everywhere, and compares the texts that it has at run time. */
export async function checkHostileText({ folder, libraries }: Site, checks: Checks): Promise<void> {
  const texts = [
    ...(await fc.sample(userText, { seed: 58, numRuns: 200 })),
    ...JAVA_SYNTAX,
    ...UNUSUAL_ORDERS,
    '{instance}',
    'a{instance}"',
  ];
  const all = texts.join('');
  const configs = Object.fromEntries(texts.map((text, i) => [`custom.${1000 + i}.${text}`, text]));
  const spec: ApplicationSpec = {
    program: ['newConsumer', 'newProducer', 'subscribe', 'forOutbox', 'send', 'sendDeadLetter', 'end'],
    topic: all,
    outputTopic: `out ${all}`,
    group: all,
    consumerConfigs: configs,
    producerConfigs: configs,
  };
  const options = { name: all, database: { orders: texts, newOrders: texts }, orders: texts };
  const project = unpackProject(join(folder, 'hostile'), spec, options);
  addClass(project, 'PrintTexts');
  const [errors = []] = await compileProjects([project], libraries);
  checks.check('a project with hostile text compiles', describeJavacErrors(errors.slice(0, 5)) || null);
  if (errors.length > 0) return;
  const classPath = [libraries, join(project, 'classes')].join(delimiter);
  const printed = await outputOf(['java', ...SMALL_JVM, '-cp', classPath, 'example.PrintTexts']);
  const lists = printed.trim().split('\n');
  const entries = Object.entries(configs).map(([name, text]) => `${name}=${text.replaceAll('{instance}', 'INSTANCE')}`);
  const compare = (theirs: readonly string[], ours: readonly (readonly string[])[]): string | null =>
    difference(quoted(theirs.map((list) => JSON.parse(list) as string[])), quoted(ours));
  const topics = [all, `out ${all}`, `${all}.dlq`];
  checks.check(
    'that project keeps its text',
    compare(lists.slice(0, -2), [[all, all], topics, texts, texts, texts, [all], entries, entries]),
  );
  checks.check(
    'its orders have the simulated ids and validity',
    compare(lists.slice(-2), [texts.map(orderIdOf), texts.filter(isValidOrder)]),
  );
}

function quoted(lists: readonly (readonly string[])[]): string {
  return lists.flatMap((texts) => [...texts.map((text) => JSON.stringify(text)), '(end of list)']).join('\n');
}

/** Compares `compileError` with javac on random programs. `helpers` is a class path with a project's other classes. */
export async function checkRandomPrograms(folder: string, helpers: string, checks: Checks): Promise<void> {
  const path = `${SOURCE_FOLDER}/Application.java`;
  const cases = (await randomPrograms(PROGRAM_COUNT))
    .map((program) => ({ program, ours: compileError(program) }))
    .filter(({ ours }) => ours === null || !OWN_LIMITS.includes(ours.kind))
    .map(({ program, ours }, i) => {
      const source = javaProjectFiles({ program, topic: 'orders' }, { name: 'random', database: {} })[path] ?? '';
      const project = join(folder, `random-${i}`);
      writeInto(project, path, source);
      const headerLines = source.split('\n').findIndex((line) => line.includes('static void run(')) + 1;
      return { program, ours, project, headerLines };
    });
  const results = await compileProjects(
    cases.map(({ project }) => project),
    helpers,
  );
  const disagreements = cases.flatMap(({ program, ours, headerLines }, i) => {
    const theirs = (results[i] ?? []).map(({ line, code }) => ({ line: line - headerLines, code }));
    return agree(theirs, ours) ? [] : [describeDisagreement(program, theirs, ours)];
  });
  const valid = cases.filter(({ ours }) => ours === null);
  printLine(`          ${valid.length} random programs are valid, and ${cases.length - valid.length} are not`);
  checks.check('compileError agrees with javac', disagreements.slice(0, 5).join('\n') || null);
  const unused = [
    ...STATEMENT_NAMES.filter((name) => !valid.some(({ program }) => program.includes(name))),
    ...[...Object.keys(JAVAC_CODES), 'unclosed', 'unopened', 'tryWithoutCatch', 'catchWithoutTry'].filter(
      (kind) => !cases.some(({ ours }) => ours?.kind === kind),
    ),
  ];
  checks.check('the random programs have every statement and every error', unused.join(', ') || null);
}

function agree(theirs: readonly JavacError[], ours: CompileError | null): boolean {
  if (ours === null || theirs.length === 0) return ours === null && theirs.length === 0;
  // javac stops after the phase that has found an error, so it may report only a later one of another kind.
  const same = theirs.find(({ code }) => JAVAC_CODES[ours.kind]?.test(code));
  return same === undefined || same.line === ours.line;
}

function describeDisagreement(program: Program, theirs: readonly JavacError[], ours: CompileError | null): string {
  return `${program.join(' ')}\njavac:     ${describeJavacErrors(theirs) || 'valid'}\nHighwater: ${ours === null ? 'valid' : JSON.stringify(ours)}`;
}
