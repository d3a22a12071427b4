import { RunUnavailableError } from '../../app/session/run-unavailable.ts';
import { useStrings } from '../context/playground-context.tsx';
import { Icon } from '../components/Icon.tsx';

/** Shows why a link or file could not be created. */
export function ExportError({ problem: error }: { readonly problem: unknown }) {
  const { gone } = useStrings().sharing;
  return (
    <div className="refusal" role="alert">
      <Icon name="warning" size={16} />
      <p>
        {error instanceof RunUnavailableError
          ? gone[error.reason]
          : error instanceof Error
            ? error.message
            : String(error)}
      </p>
    </div>
  );
}
