import { configTable, type ConfigOwner } from '../../engine/configs/config-tables.ts';
import { firstDifference, runCheck, type Checker } from '../checker.ts';
import { asRow, parseJson } from './json.ts';
import type { Release } from '../../engine/kernel/release.ts';
import { compareStrings } from '../../engine/kernel/order.ts';

const OWNERS: readonly ConfigOwner[] = ['broker', 'topic', 'producer', 'consumer'];

/** Checks that we have exactly the configs of Kafka 4.4 with their defaults, and the recorded differences from 3.9. */
export const configDefaultsChecker: Checker = {
  knows: (path) => path === 'config-defaults.json',
  check(file, report) {
    for (const [section, value] of Object.entries(asRow(parseJson(file.bytes)))) {
      const owner = OWNERS.find((one) => one === section);
      if (section === 'group') report.skip(section, 'group configs are not implemented');
      else if (section.startsWith('since-3.9'))
        for (const one of OWNERS) runCheck(report, `${section} ${one}`, () => compareChanges(one, asRow(value)[one]));
      else if (owner === undefined) report.fail(section, 'cannot be compared: no such kind of config is known');
      else {
        const defaults = asRow(value);
        const ours = defaultsOf(owner, '4.4');
        for (const name of new Set([...Object.keys(defaults), ...ours.keys()]))
          runCheck(report, `${owner} ${name}`, () =>
            firstDifference([['default', withoutRequired(defaults[name]), ours.get(name)]]),
          );
      }
    }
  },
};

/** Returns the defaults of the configs that Kafka documents, which are the ones that were recorded. */
function defaultsOf(owner: ConfigOwner, release: Release): ReadonlyMap<string, string | null> {
  const documented = configTable(owner, release).filter(
    (def) => def.internal !== true && def.update !== 'dynamic-only',
  );
  return new Map(documented.map(({ name, defaultText }) => [name, defaultText]));
}

/** A required config has no default. */
function withoutRequired(recorded: unknown): unknown {
  return recorded === '(required)' ? null : recorded;
}

function compareChanges(owner: ConfigOwner, recorded: unknown): string | null {
  const { changed, removed, added } = asRow(recorded);
  const [older, newer] = [defaultsOf(owner, '3.9'), defaultsOf(owner, '4.4')];
  return firstDifference([
    ['removed', removed, [...older.keys()].filter((name) => !newer.has(name)).sort(compareStrings)],
    ['added', added, [...newer.keys()].filter((name) => !older.has(name)).sort(compareStrings)],
    ...Object.entries(asRow(changed)).map(
      ([name, change]) => [name, withoutRequired(Object.values(asRow(change))[0]), older.get(name)] as const,
    ),
  ]);
}
