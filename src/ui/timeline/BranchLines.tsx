import { useMemo } from 'react';
import { setUiState } from '../../app/store/playground-store.ts';
import { usePage, usePlayground, useStrings } from '../context/playground-context.tsx';
import { measure } from '../interactions/measure.ts';
import { branchPaths } from '../layout/branch-lines.ts';
import { fitText } from '../layout/text-measure.ts';
import { branchName } from './branch-text.ts';
import { LINE_Y, xAtTime, type Span } from './span.ts';

const ROWS = [LINE_Y + 30, LINE_Y + 41] as const;
const NAME = { size: 11 } as const;
const MAX_NAME_WIDTH = 230;

/**
 * Draws other branches as dashed lines from where they fork, each ending in a name that opens the branch. Branches that
 * are not drawn are counted.
 */
export function BranchLines(span: Span) {
  const servers = usePlayground((state) => state.view.run.servers);
  const { playground } = usePage();
  const strings = useStrings();
  const { branches, openBranch, comparedWith } = usePlayground((state) => state.time);
  const paths = useMemo(() => branchPaths(branches, openBranch), [branches, openBranch]);
  const { window, x0, x1 } = span;
  // Show only the latest branches if there are more than rows. The branch list has all of them.
  const visiblePaths = paths
    .filter((path) => path.fromUs < window.toUs && path.toUs > window.fromUs)
    .slice(-ROWS.length);
  const moreCount = branches.length - 1 - visiblePaths.length;
  return (
    <>
      <svg className="branch-lines" width={x1 + 200} height={80} aria-hidden="true">
        {visiblePaths.map(({ branch, fromUs, toUs }, i) => {
          const [from, y] = [xAtTime(span, fromUs), ROWS[i] ?? ROWS[0]];
          const to = Math.max(from + 26, xAtTime(span, toUs));
          return (
            <g key={branch.id} stroke="var(--control)" fill="none" strokeWidth={branch.id === comparedWith ? 2.6 : 1.8}>
              <path
                d={`M${from} ${LINE_Y}C${from + 14} ${LINE_Y} ${from + 6} ${y} ${from + 24} ${y}H${to - 4}`}
                strokeDasharray="5 3"
              />
              <circle cx={to} cy={y} r={4} fill="var(--bg-2)" />
            </g>
          );
        })}
      </svg>
      {visiblePaths.map(({ branch, fromUs, toUs }, i) => {
        const end = Math.max(xAtTime(span, fromUs) + 26, xAtTime(span, toUs));
        const name = branchName(servers, strings, branch);
        const text = fitText(name, NAME, { width: Math.min(MAX_NAME_WIDTH, Math.max(60, x1 - x0)), measure });
        const width = measure(text, NAME) + 12;
        const left = end + 8 + width > x1 + x0 - 8 ? end - width - 8 : end + 6;
        return (
          <button
            key={branch.id}
            type="button"
            className="branch-end"
            style={{ left: Math.max(0, left), top: (ROWS[i] ?? ROWS[0]) - 8 }}
            title={`${strings.time.goOn}: ${name}`}
            onClick={() => playground.session.openBranch(branch.id)}
          >
            {text}
          </button>
        );
      })}
      {moreCount === 0 ? null : (
        <button
          type="button"
          className="branch-end branch-more"
          style={{ top: LINE_Y - 14 }}
          aria-label={strings.time.moreBranches(moreCount)}
          title={strings.time.moreBranches(moreCount)}
          onClick={() => setUiState(playground.store, { dialog: 'branches' })}
        >
          +{moreCount}
        </button>
      )}
    </>
  );
}
