import * as fc from 'fast-check';

/** Text that is syntax in YAML, a shell, XML or a path. None of it is harmful if a broken export runs it. */
const SYNTAX = [
  ...'\0\b\t\n\r\u001B\u007F\u0085\u2028\uFEFF\uFFFF\'"`\\$#&<>|;:*%/ 한'.split(''),
  '\uD800',
  '😀',
  '$HOME',
  '$(echo x)',
  '\n  extra:',
  '../',
  '..',
  'C:\\',
  ']]>',
  '</text>',
  '&amp;',
  'null',
  'a',
];

/** Generates a name or value of at most 60 characters, as a user might write it into a scenario. */
export const userText = fc
  .array(fc.constantFrom(...SYNTAX), { minLength: 1, maxLength: 6 })
  .map((parts) => parts.join(''));
