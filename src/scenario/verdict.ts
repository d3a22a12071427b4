/**
 * What a checker found. The search, the drill, the connection check, the code check, an on-call case and chaos each return this,
 * with items of their own types. An assumption or a limit that the report states belongs in none of the lists.
 */
export interface Checks<Checked, Failed = Checked, Unchecked = Checked> {
  /** What was checked, and held. */
  readonly checked: readonly Checked[];
  readonly failed: readonly Failed[];
  /** What should have been checked, but could not be. */
  readonly unchecked: readonly Unchecked[];
}

/** Each outcome has only the list that explains it, so the sentence of a pass cannot claim more than was checked. */
export type Verdict<Checked, Failed = Checked, Unchecked = Checked> =
  | { readonly outcome: 'passed'; readonly checked: readonly Checked[] }
  | { readonly outcome: 'failed'; readonly failed: readonly Failed[] }
  /** The list is empty if there was nothing to check. */
  | { readonly outcome: 'inconclusive'; readonly unchecked: readonly Unchecked[] };

export type VerdictOutcome = Verdict<unknown>['outcome'];

/** Returns a pass only if something was checked, nothing failed, and nothing was left unchecked. */
export function decideVerdict<Checked, Failed, Unchecked>({
  checked,
  failed,
  unchecked,
}: Checks<Checked, Failed, Unchecked>): Verdict<Checked, Failed, Unchecked> {
  if (failed.length > 0) return { outcome: 'failed', failed };
  if (unchecked.length > 0 || checked.length === 0) return { outcome: 'inconclusive', unchecked };
  return { outcome: 'passed', checked };
}
