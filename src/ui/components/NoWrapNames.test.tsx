import { renderToStaticMarkup } from 'react-dom/server';
import { expect, test } from 'vitest';
import { NoWrapNames } from './NoWrapNames.tsx';

test.each(['orders-0', '--execute', '--no-initial-controllers'])('%s is kept on one line', (name) => {
  expect(renderToStaticMarkup(<NoWrapNames text={`Pass ${name}.`} />)).toBe(
    `Pass <span class="unbroken">${name}</span>.`,
  );
});
