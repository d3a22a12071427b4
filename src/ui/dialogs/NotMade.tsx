import { RunGone } from '../../app/session/run-gone.ts';
import { useWords } from '../context/playground-context.tsx';
import { Icon } from '../components/Icon.tsx';

/** Says why a link or a file could not be made, by what was thrown or given as the reason. */
export function NotMade({ problem }: { readonly problem: unknown }) {
  const { gone } = useWords().sharing;
  return (
    <div className="refusal" role="alert">
      <Icon name="warning" size={16} />
      <p>
        {problem instanceof RunGone
          ? gone[problem.reason]
          : problem instanceof Error
            ? problem.message
            : String(problem)}
      </p>
    </div>
  );
}
