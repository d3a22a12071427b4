import { usePlayground, useStrings } from '../../context/playground-context.tsx';
import { Icon } from '../../components/Icon.tsx';
import { NoWrapNames } from '../../components/NoWrapNames.tsx';

/** Shows that a topic is being deleted and what the deletion waits for. */
export function DeletionNotice({ topic }: { readonly topic: string }) {
  const strings = useStrings();
  const deletion = usePlayground((state) => state.view.topics.find((row) => row.topic === topic)?.deletion ?? null);
  if (deletion === null) return null;
  const { operator } = strings;
  const text =
    deletion.waitsFor.length > 0
      ? operator.deletionWaits(deletion.waitsFor.join(', '))
      : deletion.waitsForReassignment
        ? operator.deletionWaitsForMove
        : operator.deletionRuns;
  return (
    <section className="sec deletion" role="status">
      <Icon name="warning" size={15} />
      <div>
        <b>
          <NoWrapNames text={operator.beingDeleted(topic)} />
        </b>
        <p>
          <NoWrapNames text={text} />
        </p>
      </div>
    </section>
  );
}
