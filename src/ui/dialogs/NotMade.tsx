import { RunGone } from '../../app/session/run-gone.ts';
import { useWords } from '../context/playground-context.tsx';
import { Icon } from '../components/Icon.tsx';

/** Shows why a link or file could not be created. */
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
