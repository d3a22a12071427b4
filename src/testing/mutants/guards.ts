import { createHash } from 'node:crypto';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import * as ts from 'typescript/ast';
import { parseSource } from '../parse-source.ts';

/** A condition on which a function returns early or a loop skips an item. Each operand of `||` is a guard of its own. */
export interface Guard {
  /** The file in `src/engine/`, the line and the column. */
  readonly id: string;
  readonly file: string;
  readonly condition: string;
  /** Identifies the guard by its function's name and its text, which edits elsewhere do not change. */
  readonly key: string;
  readonly start: number;
  readonly end: number;
}

/** The folders of replication, Raft, the controllers and the coordinators, in `src/engine/`. */
const FOLDERS = [
  'broker/replication',
  'broker/partition',
  'broker/fetcher',
  'broker/purgatory',
  'control-plane/kraft/raft',
  'control-plane/kraft/controller',
  'control-plane/zookeeper/controller',
  'broker/coordinators',
  'broker/group-coordinator',
  'broker/transaction-coordinator',
];

/** Matches the tests for a missing value or for a member of a union, most of which the compiler already requires. */
const NARROWING =
  /=== (null|undefined)$|^typeof |^[\w.?]*\b(type|kind|api) [!=]== '\w+'$|^(!\()?'\w+' in |^![\w.]+\.ok$/;

export function findGuards(root: string): Guard[] {
  const engine = join(root, 'src/engine');
  return FOLDERS.flatMap((folder) =>
    readdirSync(join(engine, folder))
      .sort()
      .map((name) => `${folder}/${name}`),
  )
    .filter((file) => file.endsWith('.ts') && !file.includes('.test'))
    .flatMap((file) => guardsIn(file, readFileSync(join(engine, file), 'utf8')));
}

export function guardsIn(file: string, text: string): Guard[] {
  const source = parseSource(file, text);
  const conditions: ts.Expression[] = [];
  const visit = (node: ts.Node): void => {
    if (ts.isIfStatement(node) && node.elseStatement === undefined && exits(node.thenStatement))
      conditions.push(...alternatives(node.expression));
    node.forEachChild(visit);
  };
  visit(source);
  return conditions.flatMap((node) => {
    const condition = node.getText().replace(/\s+/g, ' ');
    const start = node.getStart();
    const { line, character } = source.getLineAndCharacterOfPosition(start);
    const key = `${file} ${ts.findAncestor(node, ts.isFunctionDeclaration)?.name?.text} ${condition}`;
    return NARROWING.test(condition)
      ? []
      : [{ id: `${file}:${line + 1}:${character + 1}`, file, condition, key, start, end: node.end }];
  });
}

function exits(statement: ts.Statement): boolean {
  const last = (ts.isBlock(statement) ? statement.statements.at(-1) : undefined) ?? statement;
  return ts.isReturnStatement(last) || ts.isContinueStatement(last);
}

function alternatives(node: ts.Expression): ts.Expression[] {
  return ts.isBinaryExpression(node) && node.operatorToken.kind === ts.SyntaxKind.BarBarToken
    ? [...alternatives(node.left), ...alternatives(node.right)]
    : [node];
}

/** Returns draw 1, 2 and so on. They are consecutive parts of one shuffle, so they have no guard in common. */
export function drawGuards(
  guards: readonly Guard[],
  { draw, count }: { readonly draw: number; readonly count: number },
): Guard[] {
  return guards
    .map((guard) => ({ guard, rank: createHash('sha256').update(guard.key).digest().readUIntBE(0, 6) }))
    .sort((a, b) => a.rank - b.rank)
    .slice((draw - 1) * count, draw * count)
    .map(({ guard }) => guard);
}

/** Puts each of a file's guards behind the switch in `guard-switch.ts`. */
export function withSwitches(text: string, guards: readonly Guard[]): string {
  return guards
    .flatMap(({ id, start, end }) => [
      { at: start, added: '((' },
      { at: end, added: `) && guardFires('${id}'))` },
    ])
    .sort((a, b) => b.at - a.at)
    .reduce((result, { at, added }) => result.slice(0, at) + added + result.slice(at), text);
}
