import type { ApplicationSpec } from '../../engine/client/application/application-spec.ts';
import type { Program, StatementName } from '../../engine/client/application/statements.ts';
import type { Configs } from '../../engine/client/shared/client-configs.ts';
import type { LocalizedText } from '../../engine/kernel/language.ts';
import type { TableName } from '../../engine/protocol/database-messages.ts';

export const FAULT_KINDS = ['crash', 'pause', 'lostResponse', 'leaderFailure'] as const;
export type FaultKind = (typeof FAULT_KINDS)[number];

/** An application with a bug, which the learner fixes. It starts at the lesson's opening. Its texts have no expressions. */
export interface CodeExercise {
  /** What went wrong in production, without its cause. */
  readonly symptom: LocalizedText;
  /** The guarantee in words. */
  readonly goal: LocalizedText;
  readonly hints: readonly LocalizedText[];
  /** Shown once the code passes. */
  readonly explanation: LocalizedText;
  /** The name of the application's machine. */
  readonly client: string;
  /** The starting code. */
  readonly application: ApplicationSpec;
  /** The statements that the learner can add, move and remove. A `catch` stands for its whole `try` statement. */
  readonly statements: readonly StatementName[];
  readonly configs: readonly ConfigChoice[];
  readonly guarantee: readonly Rule[];
  /** Requires the group's lag to reach 0 in the run without faults. Otherwise a program could pass by never committing. */
  readonly endsWithoutLag?: boolean;
  readonly faults: readonly FaultKind[];
  readonly solution: Code;
}

/** The part of an application that a learner changes. */
export interface Code {
  readonly program: Program;
  /** The values of the exercise's `configs` by name. One that is left out keeps its starting value. */
  readonly configs: Configs;
}

export interface ConfigChoice {
  readonly of: 'consumer' | 'producer';
  readonly name: string;
  /** The empty string leaves the config unset. */
  readonly values: readonly string[];
}

/** A table, or a topic as a `read_committed` consumer sees it. */
export type Place = { readonly table: TableName } | { readonly topic: string };

/** Requires a place to hold certain orders and no others. */
export type Rule = Place & {
  /** `stored` selects the orders that end up in the table `orders`. */
  readonly orders: 'all' | 'valid' | 'invalid' | 'stored';
  readonly times: 'atLeastOnce' | 'exactlyOnce';
  readonly inOrder?: boolean;
  /** Makes `times` count as `atLeastOnce` in a case with a crash. */
  readonly repeatsAfterCrash?: boolean;
};
