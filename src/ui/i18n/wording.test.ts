import { readdirSync, readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { join } from 'node:path';
import * as ts from 'typescript/ast';
import { expect, test } from 'vitest';
import { LANGUAGE_NAMES } from '../../engine/kernel/language.ts';
import { parseSource } from '../../testing/parse-source.ts';

const SRC = fileURLToPath(new URL('../..', import.meta.url));

/** Returns whether a string literal is an identifier for the code, such as a key or a style name, instead of text. */
function isIdentifier(node: ts.Node): boolean {
  const { parent } = node;
  if (ts.isCallExpression(parent)) return parent.expression.getText() === 'span' && parent.arguments[0] === node;
  if (ts.isPropertyAssignment(parent)) return parent.name === node;
  return ts.isImportDeclaration(parent) || ts.isLiteralTypeNode(parent) || ts.isCaseClause(parent);
}

/** Returns whether a node is bilingual data: an `en` or `ko` property. */
function isBilingual(node: ts.Node): boolean {
  return ts.isPropertyAssignment(node) && Object.hasOwn(LANGUAGE_NAMES, node.name.getText());
}

/** Returns the user text in a source file: all strings of a dictionary, and the bilingual data of any other file. */
function textsIn(file: string): readonly string[] {
  const source = readFileSync(join(SRC, file), 'utf8');
  const isDictionary = /\b(en|ko)\.ts$/.test(file);
  if (!isDictionary && !/[가-힣]/.test(source)) return [];
  const texts: string[] = [];
  const visit = (node: ts.Node, isText: boolean): void => {
    if (isText && (ts.isStringLiteral(node) || ts.isTemplateLiteralToken(node)) && !isIdentifier(node))
      // Lessons have expressions in braces.
      texts.push(node.text.replaceAll(/\{[^{}]*\}/g, ''));
    node.forEachChild((child) => visit(child, isText || isBilingual(node)));
  };
  visit(parseSource(file, source), isDictionary);
  return texts;
}

const TEXTS = readdirSync(SRC, { recursive: true, encoding: 'utf8' })
  .filter((file) => /(?<!\.test)\.tsx?$/.test(file) && !file.startsWith('testing'))
  .flatMap((file) => textsIn(file).map((text) => ({ file, text })));

test.each([
  ['a dictionary', 'ui/i18n/config-meanings-en.ts'],
  ['a lesson', 'lessons/course/first-steps/the-cast.ts'],
  ['a scenario', 'scenario/built-in/kill-the-leader.ts'],
  ['a claim result', 'scenario/claims/findings-en.ts'],
])('reads the text of %s', (_, file) => {
  expect(TEXTS.map((one) => one.file)).toContain(file);
});

test.each([
  ['replica', /\b(tanks?|copies)\b|사본|탱크|베끼/i],
  ['high watermark or committed', /\b(water|wet|dry)\b|수면|마른 레코드/i],
  ['leader or stale metadata', /\b(believes?|belief|leads)\b|믿는 것/i],
  ['acknowledged', /\bcontent with\b|승인/i],
  ['lag', /\bunread\b|안 읽음/i],
  ['read', /\bdrinks?\b|마시/i],
  ['network link', /\bcables?\b|모든 선|고립/i],
  ['truncate', /\bcuts? off\b|로그 절단/i],
  ['is down', /\b(death|is silent)\b|조용하/i],
  ['graceful shutdown', /\bin good order\b/i],
  ['branch', /\bfutures\b|미래/i],
  ['Partition panel', /\blens\b|렌즈/i],
  ['Slow motion', /\bclassroom\b/i],
  ['Restart run', /\bstart over\b/i],
  ['Fetch 요청', /페치/],
  ['코스', /강좌/],
  ['카프카 or 주키퍼 before a particle', /(Kafka|ZooKeeper)[가-힣]/],
  ['the standard term', /\b(anew|under way|whoever|to spare|next generation)\b/i],
  ['Apache Kafka or model', /\ba real Kafka\b/i],
])('user text says "%s" instead of %s', (_, avoided) => {
  expect(TEXTS.filter(({ text }) => avoided.test(text)).map(({ file, text }) => `${file}: ${text}`)).toEqual([]);
});
