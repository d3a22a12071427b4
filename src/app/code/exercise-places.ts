import { completeSpec, hasConsumer } from '../../engine/client/application/application-spec.ts';
import { statementOf, tablesOf } from '../../engine/client/application/statements.ts';
import type { TableName } from '../../engine/protocol/database-messages.ts';
import type { CodeExercise } from '../../lessons/format/code-exercise.ts';

export interface ExercisePlaces {
  readonly inputTopic: string | null;
  readonly outputTopics: readonly string[];
  readonly tables: readonly TableName[];
  readonly hasPool: boolean;
}

/** Returns what any code of an exercise can read or write, so that the cards stay in place during edits. */
export function placesOf({ application, statements, guarantee }: CodeExercise): ExercisePlaces {
  const spec = completeSpec(application);
  const all = [...spec.program, ...statements];
  const sentTo = all.flatMap((name) => {
    const { effect } = statementOf(name);
    return effect.call === 'send' ? [spec[effect.to]] : [];
  });
  const inputTopic = hasConsumer(spec) ? spec.topic : null;
  const topics = new Set([...sentTo, ...guarantee.flatMap((rule) => ('topic' in rule ? [rule.topic] : []))]);
  return {
    inputTopic,
    outputTopics: [...topics].filter((topic) => topic !== inputTopic),
    tables: [...new Set([...tablesOf(all), ...guarantee.flatMap((rule) => ('table' in rule ? [rule.table] : []))])],
    hasPool: all.includes('newPool'),
  };
}
