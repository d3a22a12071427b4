import { findConfig, type ConfigOwner } from '../../engine/configs/config-tables.ts';
import { BadInput, runCheck, firstDifference, type Checker } from '../checker.ts';

/** A line of `configs/definitions.jsonl`. */
interface Definition {
  readonly of: ConfigOwner;
  readonly name: string;
  readonly type: string;
  readonly default: string | null;
  readonly valid: string | null;
  readonly update?: string;
  readonly broker?: readonly (readonly [string, number])[];
}

/**
 * Checks that every Kafka config is defined here with the same type, default, valid values, update mode and synonyms.
 */
export const configDefinitionsChecker: Checker = {
  knows: (path) => path.endsWith('configs/definitions.jsonl'),
  check(file, report) {
    const lines = new TextDecoder().decode(file.bytes).trim().split('\n');
    lines.forEach((line, i) => {
      runCheck(report, `line ${i + 1}`, () => {
        const recorded = JSON.parse(line) as Definition;
        if (!['broker', 'topic', 'producer', 'consumer'].includes(recorded.of))
          throw new BadInput(`"of" must be one of broker, topic, producer, consumer`);
        const ours = findConfig(recorded.of, recorded.name);
        if (ours === undefined) return `there is no ${recorded.of} config ${recorded.name}`;
        return firstDifference([
          ['type', recorded.type, ours.type],
          ['default', recorded.default, ours.defaultText],
          ['valid', recorded.valid, ours.valid],
          ['update', recorded.update, ours.update],
          ['broker', recorded.broker, ours.synonyms?.map(({ name, factor }) => [name, factor])],
        ]);
      });
    });
  },
};
