import { expect, test } from 'vitest';
import { javaNames } from '../../engine/client/application/java-listing.ts';
import { STATEMENT_NAMES, statementOf } from '../../engine/client/application/statements.ts';
import { STATEMENT_TEXTS } from './statement-texts.ts';

test('docs/reference/statements.md matches the statement table (npm run update rewrites it)', async () => {
  const names = javaNames({ program: [], topic: 'orders', outputTopic: 'invoices' });
  const page = [
    '# Statements',
    '',
    'The programs of [code exercises](../learn/code-exercises.md) consist of these statements. The topics here are examples.',
    'This page is generated from the table in `src/engine/client/application/statements.ts`.',
    '',
    '| Name | Java | Effect |',
    '| --- | --- | --- |',
    ...STATEMENT_NAMES.map(
      (name) => `| \`${name}\` | \`${statementOf(name).java(names)}\` | ${STATEMENT_TEXTS.en[name]} |`,
    ),
  ];
  await expect(`${page.join('\n')}\n`).toMatchFileSnapshot('../../../docs/reference/statements.md');
});
